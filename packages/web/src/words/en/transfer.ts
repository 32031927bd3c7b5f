/** Texts about importing one's data. */
import { counted } from "../Grammar.ts"

const number = counted("en", { other: "#" })

export const transfer = {
  title: "Import",
  hint:
    "Choose a file from a download of Rookery or Mastodon: follows, blocks, mutes, lists, bookmarks, likes or filters. Rookery’s files of followed hashtags and notes work too. You’ll see what will happen before anything changes.",
  choose: "Choose file",
  contents: {
    follows: "This is a list of follows, with their settings for reposts, notifications and languages.",
    mutes: "This is a list of muted people.",
    followers: "This is a list of followers. They have to follow you themselves, but you can follow them.",
    people: "This is a list of people.",
    lists: "These are lists and their members.",
    posts: "This is a list of posts.",
    hashtags: "These are followed hashtags.",
    notes: "These are private notes about people. Notes you already have are kept.",
    filters: "These are filters."
  },
  question: "What would you like to do?",
  /** "Accounts", since a file does not say which of its names are groups. */
  actions: {
    follow: counted("en", { one: "Follow # account", other: "Follow # accounts" }),
    block: counted("en", { one: "Block # account", other: "Block # accounts" }),
    mute: counted("en", { one: "Mute # account", other: "Mute # accounts" }),
    list: counted("en", { one: "Add # account to lists", other: "Add # accounts to lists" }),
    bookmark: counted("en", { one: "Bookmark # post", other: "Bookmark # posts" }),
    like: counted("en", { one: "Like # post", other: "Like # posts" }),
    hashtag: counted("en", { one: "Follow # hashtag", other: "Follow # hashtags" }),
    note: counted("en", { one: "Add # note", other: "Add # notes" }),
    filter: counted("en", { one: "Add # filter", other: "Add # filters" })
  },
  effects: {
    block: "Blocking also ends all follows between you and these people.",
    like: "The authors will be notified of your likes."
  },
  lists: "Lists",
  encoding: "Encoding (choose another if the text looks wrong)",
  andMore: counted("en", { other: "and # more" }),
  elsewhere: counted("en", {
    one: "# entry is on another server and will be skipped.",
    other: "# entries are on other servers and will be skipped."
  }),
  unread: counted("en", {
    one: "# line can’t be read and will be skipped:",
    other: "# lines can’t be read and will be skipped:"
  }),
  line: counted("en", { other: "Line #:" }),
  running: "Importing. Keep this page open.",
  waiting: "Waiting for the server’s rate limit, which can take five minutes. Keep this page open.",
  stop: "Stop",
  done: (done: number, total: number) => `Imported ${number(done)} of ${number(total)}.`,
  missing: counted("en", { one: "# wasn’t found on this server.", other: "# weren’t found on this server." }),
  refused: counted("en", { one: "# wasn’t accepted.", other: "# weren’t accepted." }),
  unfinished: {
    limited: "You’ve reached today’s limit. Continue tomorrow with the same file.",
    stopped: "Stopped. Choose the same file to continue.",
    failed: "The import was interrupted. Choose the same file to continue."
  },
  openQuote: counted("en", { other: "A quotation mark in line # isn’t closed. Correct it and choose the file again." }),
  otherJson: {
    posts: "This file has your posts. Posts can’t be imported.",
    profile: "This file has your profile. It can’t be imported: fill it in under Settings → Profile.",
    other: "This JSON file can’t be imported. Those of likes, bookmarks, filters, followed hashtags and notes can be."
  },
  unusable: {
    encoding:
      "This file isn’t text in the chosen encoding. Choose the encoding that it was saved in. If it’s a spreadsheet, save it as CSV (UTF-8). If it’s a ZIP archive, unpack it.",
    damaged:
      "This file is marked as Unicode, but contains invalid characters. Correct them in a text editor, and save it as UTF-8.",
    notText: "This isn’t a text file that can be read. Save it as CSV (UTF-8).",
    tooLarge: "This file is larger than 10 MB. Split it into smaller files.",
    json: "This file is damaged: it isn’t complete, valid JSON. Download it again.",
    domains: "This is a list of domains. This server doesn’t connect to others, so there are none to block.",
    nothing: "This file has nothing to import on this server."
  }
}
