/**
 * Chooses random limits. Small ones make rare events frequent. Large ones prevent reloads, so that errors in deliveries
 * stay visible.
 */
import type { Settings } from "@rookery/entities/Settings"
import type { Seeded } from "@rookery/testkit/Seeded"

const never = 600_000

export interface RandomSettings {
  readonly settings: Partial<Settings>
  readonly entityIdleMillis: number
}

export const make = (random: Seeded): RandomSettings => ({
  // Effect checks for idle actors every 5 s. With the short time, most of them close at each check.
  entityIdleMillis: random.pick([50, never]),
  settings: {
    threshold: { promoteAt: 3 + random.int(4), demoteShare: 0.7 },
    windowEntriesMax: random.pick([6, 10, 20, 60]),
    firstLoadEntries: random.pick([2, 5, 60]),
    loadPostsPerAuthorMax: random.pick([3, 8, 40]),
    residentTimelinesMax: random.pick([5, never]),
    feedCacheMaxAgeMillis: random.pick([300, never]),
    modesIntervalMillis: random.pick([500, never]),
    snapshotMillis: random.pick([150, never]),
    claimMillis: 2_000,
    sweepMillis: 200
  }
})

/**
 * Everybody with a follower is pulled. A short run has about 20 such posts, so there is room for one feed cache at most.
 * The 30 to 150 recent ids are enough for a first load.
 */
export const withManyStars = (random: Seeded): RandomSettings => {
  const { entityIdleMillis, settings } = make(random)
  return {
    entityIdleMillis,
    settings: {
      ...settings,
      threshold: { promoteAt: 1, demoteShare: 0.7 },
      feedCacheBytesMax: random.pick([100, 500]),
      firstLoadEntries: random.pick([2, 5]),
      recentIdsBytesMax: random.pick([500, 2_000]),
      recentIdsDemandMin: 1
    }
  }
}
