/** Texts of the page about disk space. */
export const storage = {
  title: "Storage",
  hint: "Free space, who uses it, and a quota for members",
  space: "Space",
  free: (free: string, total: string): string => `${free} of ${total} free`,
  reserve: (reserve: string): string => `Uploads stop at ${reserve} of free space, so that posting and deleting go on.`,
  used: (media: string, database: string): string => `Uploads take ${media}, and the database ${database}.`,
  unmeasured: (count: string): string => `Uploads that are still being measured: ${count}`,
  partial: "A part of the server did not respond, so its accounts are missing.",
  quota: "Quota",
  quotaHint: "It applies to new uploads. Nothing is deleted.",
  megabytes: "Space for each account, in MB",
  megabytesHint: "0 means no limit.",
  largest: "Largest accounts",
  largestHint: "Deleting an account frees its space within an hour, and deleting a post within about a day.",
  account: "Account",
  size: "Size",
  uploads: (count: string): string => `uploads: ${count}`
}
