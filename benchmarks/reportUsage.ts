// Preloaded into a measured process. Prints its CPU time and peak memory when it exits.
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  console.error(
    JSON.stringify({
      seconds: (userCPUTime + systemCPUTime) / 1e6,
      megabytes: (maxRSS * 1024) / 1e6,
    }),
  );
});
