/** The commands of `rookery`, in the order of its help. Each has its own modules, and loading all of them takes longer than most commands run. */

const loaders = {
  "start": async () => (await import("./programs.ts")).start,
  "demo": async () => (await import("./demo.ts")).command,
  "accounts": async () => (await import("./accounts.ts")).command,
  "posts": async () => (await import("./moderation.ts")).posts,
  "reports": async () => (await import("./moderation.ts")).reports,
  "author": async () => (await import("./author.ts")).command,
  "timeline": async () => (await import("./timeline.ts")).command,
  "import-graph": async () => (await import("./importGraph.ts")).command,
  "graph": async () => (await import("./graph.ts")).command,
  "status": async () => (await import("./status.ts")).command,
  "backup": async () => (await import("./backup.ts")).backup,
  "restore": async () => (await import("./backup.ts")).restore,
  "recovered": async () => (await import("./backup.ts")).recovered,
  "media": async () => (await import("./media.ts")).command,
  "counters": async () => (await import("./counters.ts")).command,
  "archive": async () => (await import("./archive.ts")).command,
  "past": async () => (await import("./past.ts")).command,
  "shards": async () => (await import("./shards.ts")).command,
  "degrade": async () => (await import("./degrade.ts")).command,
  "datacenters": async () => (await import("./datacenters.ts")).command,
  "config": async () => (await import("./config.ts")).command,
  "cluster": async () => (await import("./clusterControl.ts")).command,
  "runner": async () => (await import("./programs.ts")).runner,
  "front": async () => (await import("./programs.ts")).front,
  "migrate": async () => (await import("./programs.ts")).migrate
}

/** Loads the command that the first argument names. If it names none, loads all: help, completions and suggestions list them. */
export const loadFor = (firstArgument: string | undefined) => {
  const all = Object.entries(loaders)
  const named = all.filter(([name]) => name === firstArgument)
  const needed = named.length > 0 || firstArgument === "--version" ? named : all
  return Promise.all(needed.map(([, load]) => load()))
}
