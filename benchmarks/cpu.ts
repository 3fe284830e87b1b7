/** CPU time used by this process, which does not depend on other load on the machine. */
export function getCpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
