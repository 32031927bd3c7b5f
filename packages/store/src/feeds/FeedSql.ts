/** SQL that tells the tags of feeds (domain/feeds/Feeds.ts) from hashtags. All arguments are SQL. */
import * as Feeds from "@rookery/domain/feeds/Feeds"

export const isFeed = (tag: string): string => `starts_with(${tag}, '${Feeds.tagPrefix}')`

/** The array of the tags of feeds in the parts of the post `row`. */
export const feedsOf = (row: string): string => `ARRAY(SELECT jsonb_path_query(${row}.parts, '$.feeds[*]') #>> '{}')`
