/**
 * Everything that a person gets with "download my data".
 *
 * The front reads its own API page by page and streams the ZIP file as fast as the browser takes it. The API already
 * applies visibility and loads archived and remote posts, which separate queries would have to repeat. Nothing is
 * stored, so there is no queue or clean-up, but an interrupted download starts again. The number of pictures is limited
 * because ZIP lists all files at its end.
 */
import { recordFiles } from "@rookery/store/transfer/OwnRecords"
import { Readable } from "node:stream"
import * as DownloadDocuments from "./DownloadDocuments.ts"
import type { Sources } from "./DownloadSources.ts"
import * as DownloadTables from "./DownloadTables.ts"
import type { ZipEntry } from "./Zip.ts"

export type { Sources }

type Entry = readonly [name: string, about: string, content: AsyncIterable<string>]

/** Nothing is read until somebody iterates over a content. */
const entriesOf = (sources: Sources, pictures: DownloadDocuments.Pictures): ReadonlyArray<Entry> => [
  ["profile.json", "your profile", DownloadDocuments.profile(sources)],
  ["settings.json", "your settings, and how far you have read", DownloadDocuments.settings(sources)],
  [
    "posts.json",
    "your posts, messages and reposts, newest first, with all edits",
    DownloadDocuments.posts(sources, pictures)
  ],
  ["scheduled_posts.json", "posts that you scheduled", DownloadDocuments.scheduledPosts(sources, pictures)],
  ["following_accounts.csv", "people you follow", DownloadTables.following(sources)],
  [
    "followers.csv",
    "people who follow you",
    DownloadTables.people(sources, `/api/v1/accounts/${sources.id}/followers`)
  ],
  ["blocked_accounts.csv", "people you block", DownloadTables.people(sources, "/api/v1/blocks")],
  ["muted_accounts.csv", "people you mute", DownloadTables.muted(sources)],
  ["temporary_mutes.json", "when mutes end", DownloadDocuments.temporaryMutes(sources)],
  ["lists.csv", "the members of your lists", DownloadTables.listMembers(sources)],
  ["lists.json", "your lists and their settings", DownloadDocuments.answer(sources, "/api/v1/lists")],
  ["followed_hashtags.json", "hashtags you follow", DownloadDocuments.followedHashtags(sources)],
  ["followed_feeds.json", "feeds you follow in an app", DownloadDocuments.followedFeeds(sources)],
  [
    "featured_hashtags.json",
    "hashtags featured on your profile",
    DownloadDocuments.answer(sources, "/api/v1/featured_tags")
  ],
  ["featured_accounts.json", "people featured on your profile", DownloadDocuments.featuredAccounts(sources)],
  ["bookmarks.csv", "addresses of posts you bookmarked", DownloadTables.savedPosts(sources, "/api/v1/bookmarks")],
  ["likes.csv", "addresses of posts you liked", DownloadTables.savedPosts(sources, "/api/v1/favourites")],
  ["filters.json", "your filters", DownloadDocuments.answer(sources, "/api/v2/filters")],
  ["sanctions.json", "warnings and sanctions that you got, and your appeals", DownloadDocuments.sanctions(sources)],
  ["invitations.json", "invitation links you made", DownloadDocuments.invitations(sources)],
  ["logins.json", "apps and browsers that are logged in", DownloadDocuments.answer(sources, "/api/x/account/logins")],
  ...recordFiles.map(({ about, name }): Entry => [name, about, DownloadDocuments.records(sources, name, pictures)])
]

const readme = ({ title }: Sources, entries: ReadonlyArray<Entry>): string => {
  const line = (name: string, about: string): string => `${name.padEnd(29)}${about}\n`
  const limit = DownloadDocuments.picturesMax.toLocaleString("en")
  return `Your data on ${title}, ${new Date().toISOString().slice(0, 10)}\n\n` +
    entries.map(([name, about]) => line(name, about)).join("") +
    line("pictures/", `your pictures (the newest ${limit} at most); each "url" or "file" ends with one's name`) +
    line("files/", 'your other files, each in a folder with the "id" of its attachment') +
    "\nMastodon and Rookery can import the lists of people you follow, block and mute.\n" +
    "Rookery also imports the other CSV files, followed_hashtags.json, notes.json and filters.json.\n" +
    "In CSV files, a text that a spreadsheet would run as a formula starts with an extra apostrophe.\n"
}

/** Returns all files in order. Each is read only when its turn comes. */
export const contentsOf = async function*(sources: Sources): AsyncGenerator<ZipEntry> {
  const pictures: DownloadDocuments.Pictures = new Map()
  for (const key of sources.profilePictures) DownloadDocuments.addKey(pictures, key)
  const entries = entriesOf(sources, pictures)
  yield { name: "README.txt", content: Readable.from([readme(sources, entries)]) }
  for (const [name, , content] of entries) yield { name, content }
  for (const [key, name] of pictures) {
    const content = await sources.picture(key)
    if (content !== undefined) yield { name, content, isCompressed: true }
  }
}
