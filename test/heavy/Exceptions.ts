/** The requests that may cost the heavy viewer more than the usual limit. */

export interface Exception {
  /** Matches the name of a row in the table. */
  readonly read: RegExp
  /** The most buffers beyond those of the light viewer. */
  readonly buffersMax: number
  readonly reason: string
}

export const exceptions: ReadonlyArray<Exception> = [
  {
    read: /^x\/groups\/mine, all posts unread$/,
    buffersMax: 100_000,
    reason:
      "it returns an unread count for each of 200 groups, and checks that the viewer may see each of the 8,000 posts"
  },
  {
    read: /^x\/groups, all posts unread$/,
    buffersMax: 18_000,
    reason: "the same, for the viewer's groups on a page of the directory"
  },
  {
    read: /^v2\/notifications\/unread_count\?limit=1000&types\[]=favourite$/,
    buffersMax: 62_000,
    reason: "it counts 1,000 groups of eight likes, and checks each group. The light viewer has 20 groups"
  },
  {
    read: /^v2\/notifications\/unread_count\?limit=1000$/,
    buffersMax: 36_000,
    reason: "it checks each of the 1,000 groups that it counts. The light viewer has under 200 notifications"
  },
  {
    read: /^v1\/notifications\/unread_count\?limit=1000/,
    buffersMax: 21_000,
    reason: "the same, for 1,000 notifications"
  },
  {
    read: /^v[12]\/notifications\?min_id=1&types\[]=favourite(, next page)?$/,
    buffersMax: 12_000,
    reason: "it passes the 7,000 follows and requests that are older than all likes, and its groups have more senders"
  },
  {
    read: /^x\/conversations\/requests$/,
    buffersMax: 22_000,
    reason: "no index tells which of the 2,000 requests hold a message, so it reads the post of each"
  },
  {
    read: /^PUT x\/safety_mode/,
    buffersMax: 22_000,
    reason: "it looks for strangers among the newest 20,000 unread notifications"
  },
  {
    read: /^v1\/timelines\/home\?activity_type\[]=swim/,
    buffersMax: 13_000,
    reason: "a rare type takes up to 16 reads of old pages of Home, and each of them reads all follows"
  },
  {
    read: /^v1\/timelines\/home\?since_id=\{yesterday}$/,
    buffersMax: 8_000,
    reason: "it needs four queries to get past the talker's answers, and each has a lookup for each followed hashtag"
  },
  { read: /^v1\/lists\/\{list}\/accounts\?limit=0$/, buffersMax: 6_000, reason: "it returns all 500 members" }
]
