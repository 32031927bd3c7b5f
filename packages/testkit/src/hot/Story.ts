/** What the people of the hot data set have done, as statements. Neither part needs the other. */
import { bystanders, emoji, hashtag, type Names, ordinaryPosts } from "./Names.ts"
import * as Rows from "./Rows.ts"

/** Many keys with few rows each. */
export const ordinaryDay = ({ bystanderIds, posts }: Names): ReadonlyArray<string> => {
  const person = (offset: number): string => bystanderIds.sql(`(n + ${offset}) % ${bystanders}`)
  const [half, few] = [ordinaryPosts / 2, ordinaryPosts / 10]
  const [early, late] = [posts.ordinary.sql("n"), posts.ordinary.sql(`n + ${half}`)]
  const later = (offset: number): string => posts.ordinaryReplies.sql(`n + ${offset}`)
  return [
    ...[1, 2, 3].map((offset) => Rows.follows(bystanders, person(0), person(offset))),
    Rows.posts(half, { id: early, author: person(0), text: "'Tea at ' || n || '?'" }),
    Rows.posts(half, { id: late, author: person(0), text: "'A quiet day'", tag: `'topic' || n % ${few}` }),
    Rows.pollsWithVotes(half, person(1), early),
    Rows.likes(half, person(2), early),
    Rows.posts(half, { id: later(0), author: person(3), text: "'Here too'", replyTo: late }),
    Rows.posts(few, { id: later(half), author: person(4), repostOf: late }),
    Rows.posts(few, { id: later(half + few), author: person(5), text: "'Well said'", quoteOf: late })
  ]
}

const mostLikes = 300

/** A few keys with many rows each. */
export const hotDay = (names: Names): ReadonlyArray<string> => {
  const { answered, cast: { friend, group, moderator, poet, privateGroup, star }, posts, sizes, viral } = names
  const [fan, tag] = [names.fanIds.sql("n"), `'${hashtag}'`]
  const byFans = (series: keyof Names["posts"]) => ({ id: posts[series].sql("n"), author: fan })
  const message = { author: friend.id, text: "'Message ' || n", isPrivate: true, mentions: star.id }
  return [
    `INSERT INTO groups (account, private, joining) VALUES (${group.id}, false, 'open'), (${privateGroup.id}, true, 'approval')`,
    `UPDATE accounts SET locked = true, hide_collections = true WHERE id = ${privateGroup.id}`,
    `INSERT INTO group_roles SELECT account, ${moderator.id}, 'owner' FROM groups`,
    "INSERT INTO notification_policies (account, not_following) SELECT account, 2 FROM groups",
    ...[group, privateGroup].flatMap((
      { id }
    ) => [Rows.follows(1, moderator.id, id), Rows.follows(sizes.members, fan, id)]),
    Rows.follows(sizes.followers, fan, star.id, `n < ${sizes.bells}`),
    `INSERT INTO followed_tags (account, tag) SELECT ${fan}, ${tag} FROM ${Rows.times(sizes.members)}`,

    Rows.posts(1, { id: viral, author: star.id, text: "'Did you see it?'", tag }),
    Rows.posts(1, { id: names.onlyLiked, author: poet.id, text: "'The moon took a bite'" }),
    Rows.posts(1, { ...message, id: posts.messages.at(0) }),
    Rows.posts(sizes.quotes - 1, { ...message, id: posts.messages.sql("n + 1"), replyTo: posts.messages.at(0) }),
    Rows.conversations(posts.messages.at(0), posts.messages.at(sizes.quotes)),
    Rows.posts(sizes.quotes, { ...byFans("inGroup"), text: "'Hello, club'", group: group.id }),
    Rows.posts(sizes.quotes, { ...byFans("inPrivateGroup"), text: "'Hello'", group: privateGroup.id, isPrivate: true }),
    Rows.posts(sizes.quotes, { ...byFans("tagged"), text: "'It is getting dark'", tag }),
    Rows.posts(sizes.quotes, { ...byFans("quotes"), text: "'Look at this'", quoteOf: viral }),
    Rows.posts(sizes.replies, { ...byFans("reposts"), repostOf: viral }),
    Rows.posts(sizes.replies, { ...byFans("replies"), text: "'Reply ' || n", replyTo: viral }),
    Rows.posts(answered.length, {
      id: posts.answers.sql("n"),
      author: star.id,
      text: "'Thank you'",
      replyTo: `(ARRAY[${answered.join()}])[n + 1]`
    }),

    Rows.pollsWithVotes(sizes.votes, fan, viral),
    `INSERT INTO bookmarks (account, post_id) SELECT ${fan}, ${viral} FROM ${Rows.times(sizes.votes)}`,
    Rows.likes(Math.min(mostLikes, sizes.likes), fan, names.mostLiked),
    Rows.likes(sizes.likes, fan, names.onlyLiked),
    Rows.likes(sizes.likes, fan, viral, `CASE WHEN n % 5 = 0 THEN '${emoji}' END`)
  ]
}
