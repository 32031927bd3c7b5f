/** The tables of search. */
import type { Tables } from "../catalog/Table.ts"

export const searchTables: Tables = {
  post_search: {
    purpose: "The full-text index of posts.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    technical: "post_id author visibility version words words_at"
  },
  tags: {
    purpose: "Hashtags with their spelling and number of posts, for search.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    technical: "tag posts spelling spelled_in"
  },
  search_progress: {
    purpose: "The cursors of the search indexer.",
    bound: "fixed",
    technical: "posts_to changes_from"
  },
  search_letters: {
    purpose: "The progress of converting accents in the search index after an upgrade.",
    bound: "fixed",
    technical: "done_to"
  },
  search_reindex: {
    purpose: "Ranges of ids that must be indexed again after an upgrade.",
    bound: "queue",
    split: "both",
    technical: "subject above below"
  },
  search_unseparated: {
    purpose: "The progress of indexing words between invisible characters after an upgrade.",
    bound: "fixed",
    technical: "below single"
  },
  search_variants: {
    purpose: "The progress of merging variants of letters in hashtags and the search index after an upgrade.",
    bound: "fixed",
    technical: "step below"
  },
  search_unstemmed: {
    purpose: "The range of posts whose index entries still lack word stems.",
    bound: "fixed",
    technical: "above below single"
  },
  split_tags: {
    purpose: "Hashtags that an upgrade has split by spelling, and whose follows must be copied.",
    bound: "forGood",
    split: "both",
    erasure: "temporary",
    technical: "tag former done_to"
  }
}
