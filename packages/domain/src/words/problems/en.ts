/** What the checks of a server can find. `health/Problems.ts` writes the values. */

type Values<Name extends string> = Readonly<Record<Name, string>>

const freeSpace =
  "Free some space, or enlarge the disk. “Storage” in the administration area shows who uses it, and can set a quota."

const makeBackups =
  "Set BACKUP_TO for a nightly backup outside the data folder, or run “rookery backup”. If another tool makes your backups, set BACKUP_WARN_DAYS=0."

const endTransaction =
  "End the transaction in its program, or run “SELECT pg_terminate_backend(PID)” in PostgreSQL, which discards its changes."

export const problems = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }: Values<"folder" | "freeBytes" | "reserveBytes">) =>
        `The disk of ${folder} is nearly full. Free space: ${freeBytes}. Uploads and backups stop at ${reserveBytes}.`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }: Values<"folder" | "freeBytes" | "reserveBytes">) =>
        `The disk of ${folder} is full, so uploads and backups to it are refused. Free space: ${freeBytes}. Reserve: ${reserveBytes}.`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "The database cannot write, because its disk is full.",
      advice: "Free some space on the machine of PostgreSQL, or enlarge its disk. Never delete files of the database."
    },
    "backup-failed": {
      text: ({ reason }: Values<"reason">) => `The nightly backup has failed: ${reason}`,
      advice: "Correct the cause. The server tries again by itself; “rookery backups now” tries at once."
    },
    "backup-old": {
      text: ({ writtenAt }: Values<"writtenAt">) => `The last complete backup is dated ${writtenAt}.`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "This server has made no backup.",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }: Values<"folder">) =>
        `The only recent backups are in ${folder}, and would be lost with this machine.`,
      advice:
        "Set BACKUP_TO to a bucket or another disk. Or run “rookery backup” regularly, and keep the file on another machine."
    },
    "media-missing": {
      text: ({ folder }: Values<"folder">) =>
        `Uploaded files are missing in ${folder}. The folder may have been lost when a container was replaced.`,
      advice:
        "Put MEDIA_FOLDER on a persistent volume that all processes share, or use a bucket. Then bring the files back from the old folder or a backup."
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }: Values<"endAt" | "fromAt" | "toAt">) =>
        `The server’s clock jumped from ${fromAt} to ${toAt}. Either it is wrong, or the server was switched off. Old data is not deleted until ${endAt} at the latest.`,
      advice:
        "If the time is wrong, correct it and restart the server. If it is right, confirm that in the administration area, or with “rookery clock confirm”."
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }: Values<"fromAt" | "toAt">) =>
        `The server’s clock was set back from ${fromAt} to ${toAt}. Posts from before keep their dates, and new ones appear above them.`,
      advice:
        "If the time is still wrong, correct it. Then restart the server, and confirm the time in the administration area, or with “rookery clock confirm”."
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }: Values<"differenceMillis" | "machine">) =>
        `The clock of ${machine} differs from the database’s by ${differenceMillis}. Timelines can miss posts.`,
      advice: "Turn on a time service (NTP) on both machines."
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }: Values<"ageMillis" | "name" | "pid">) =>
        `The database connection with PID ${pid} (${name}) has had a write transaction open for at least ${ageMillis}. Resumable streams, keyword rules and the search of edits wait for it.`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }: Values<"ageMillis" | "name" | "pid">) =>
        `The database connection with PID ${pid} (${name}) has had a transaction open for ${ageMillis}. It can hold back vacuum, new partitions and upgrades.`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }: Values<"ageMillis" | "name">) =>
        `The prepared transaction ${name} has been open for ${ageMillis}. Resumable streams, keyword rules and the search of edits wait for it.`,
      advice: "Let its program finish it, or run “ROLLBACK PREPARED 'NAME'” in PostgreSQL, which discards its changes."
    },
    "partition-blocked": {
      text: ({ name, pid }: Values<"name" | "pid">) =>
        `The database connection with PID ${pid} (${name}) blocks a new partition for posts, which has been due for over a day.`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }: Values<"name" | "walBytes">) =>
        `The replication slot ${name} is far behind. PostgreSQL keeps ${walBytes} of WAL for it, which can fill the disk.`,
      advice: "Check the log of the replica or program that uses the slot."
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }: Values<"ageMillis" | "name" | "walBytes">) =>
        `The replication slot ${name} has been unused for ${ageMillis}. PostgreSQL keeps ${walBytes} of WAL for it, which can fill the disk.`,
      advice:
        "Start the replica or program that uses the slot. If that is gone for good, run “SELECT pg_drop_replication_slot('NAME')” in PostgreSQL."
    },
    "job-fails": {
      text: ({ job, reason }: Values<"job" | "reason">) => `The background job ${job} keeps failing: ${reason}`,
      advice: "The server’s log has the details. The job is retried automatically."
    },
    "job-hangs": {
      text: ({ job }: Values<"job">) => `The background job ${job} has not finished for a long time.`,
      advice: "Search the server’s log for its name. If there is nothing, restart the server."
    },
    "cell-unavailable": {
      text: ({ name }: Values<"name">) =>
        `The cell or datacenter ${name} is unavailable. Its members cannot use the server.`,
      advice: "Start it, or repair the link to it. “rookery doctor” on its machine says more."
    }
  },
  unknown: {
    text: ({ kind }: Values<"kind">) => `A newer version of Rookery reports a problem: ${kind}`,
    advice: "Finish the upgrade to see the details."
  },
  mail: {
    subject: ({ server }: Values<"server">) => `${server} needs your attention`,
    body: ({ link, list, server, username }: Values<"link" | "list" | "server" | "username">) => `Hello ${username},

${server} has found a problem.

${list}

You get no reminder while it lasts. The current state is here:

${link}`
  }
}

export type ProblemTexts = typeof problems
