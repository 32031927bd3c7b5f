/** The tables of backups. */
import type { Tables } from "../catalog/Table.ts"

export const backupTables: Tables = {
  last_backup: {
    purpose: "The time of the last complete backup.",
    bound: "fixed",
    split: "stays",
    technical: "single written_at name"
  },
  backup_schedule: {
    purpose: "The last scheduled backup, and the last failure.",
    bound: "fixed",
    split: "stays",
    technical: "single began_at setup failure failed_at machine local_at"
  },
  scheduled_backups: {
    purpose: "The scheduled backups that this server has begun.",
    bound: "replaced",
    split: "stays",
    technical: "name is_stored is_extra"
  },
  backup_media: {
    purpose: "The checksum of each media file, and its copy in the pool.",
    bound: "content",
    split: "stays",
    erasure: { keptAs: "the checksum of a deleted file" },
    technical: "key size sha256 pool copy_name copy_size copy_sha256 verified_in"
  },
  backup_damage: {
    purpose: "Damaged media files, and the backups that are held for them.",
    bound: "content",
    split: "stays",
    erasure: { keptAs: "the checksum of a deleted file" },
    technical: "key held_backup held_since"
  }
}
