/**
 * The commands of `rookery`. Each has its own modules, and loading all of them takes longer than most commands run.
 * A new command also needs a place in `help/Groups.ts`.
 */

const loaders = {
  "start": async () => (await import("./Programs.ts")).start,
  "demo": async () => (await import("./Demo.ts")).command,
  "install": async () => (await import("./Install.ts")).command,
  "accounts": async () => (await import("./Accounts.ts")).command,
  "posts": async () => (await import("./Moderation.ts")).posts,
  "reports": async () => (await import("./Moderation.ts")).reports,
  "erasure": async () => (await import("./erasure/Erasure.ts")).command,
  "apps": async () => (await import("./integrations/Apps.ts")).command,
  "blocks": async () => (await import("./Blocks.ts")).command,
  "webhooks": async () => (await import("./integrations/Webhooks.ts")).command,
  "author": async () => (await import("./Author.ts")).command,
  "timeline": async () => (await import("./Timeline.ts")).command,
  "import": async () => (await import("./integrations/Import.ts")).command,
  "export": async () => (await import("./integrations/Export.ts")).command,
  "import-graph": async () => (await import("./ImportGraph.ts")).command,
  "graph": async () => (await import("./Graph.ts")).command,
  "status": async () => (await import("./Status.ts")).command,
  "database": async () => (await import("./backup/Database.ts")).command,
  "doctor": async () => (await import("./Doctor.ts")).command,
  "backup": async () => (await import("./backup/Backup.ts")).backup,
  "backups": async () => (await import("./backup/Backups.ts")).command,
  "restore": async () => (await import("./backup/Backup.ts")).restore,
  "bring-back": async () => (await import("./backup/BringBack.ts")).command,
  "recovered": async () => (await import("./backup/Backup.ts")).recovered,
  "site": async () => (await import("./backup/Site.ts")).command,
  "secrets": async () => (await import("./Secrets.ts")).command,
  "media": async () => (await import("./Media.ts")).command,
  "counters": async () => (await import("./Counters.ts")).command,
  "archive": async () => (await import("./Archive.ts")).command,
  "shards": async () => (await import("./Shards.ts")).command,
  "clock": async () => (await import("./Clock.ts")).command,
  "degrade": async () => (await import("./Degrade.ts")).command,
  "datacenters": async () => (await import("./Datacenters.ts")).command,
  "config": async () => (await import("./Config.ts")).command,
  "cluster": async () => (await import("./ClusterControl.ts")).command,
  "runner": async () => (await import("./Programs.ts")).runner,
  "front": async () => (await import("./Programs.ts")).front,
  "migrate": async () => (await import("./Programs.ts")).migrate
}

const loadHelp = async () =>
  (await import("./help/Help.ts")).make(await Promise.all(Object.values(loaders).map((load) => load())))

/**
 * Loads the command that the first argument names. If it names none, loads all: help, completions and suggestions list
 * them.
 */
export const loadFor = (firstArgument: string | undefined) => {
  const all = Object.entries({ ...loaders, help: loadHelp })
  const named = all.filter(([name]) => name === firstArgument)
  const needed = named.length > 0 || firstArgument === "--version" ? named : all
  return Promise.all(needed.map(([, load]) => load()))
}
