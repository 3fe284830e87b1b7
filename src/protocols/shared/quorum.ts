export function majoritySize(servers: number): number {
  return Math.floor(servers / 2) + 1;
}
