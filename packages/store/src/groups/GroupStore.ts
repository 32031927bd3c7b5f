/**
 * Groups, their roles and invitations, and what a person is to them. Members, requests and bans are follows, follow
 * requests and blocks, which the actors write. Only the datacenter that owns a group may change it.
 */
import type { Change, People } from "@rookery/domain/groups/Commands"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { numberOf } from "@rookery/domain/notifications/Notification"
import * as SearchText from "@rookery/domain/search/SearchText"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { usernameKey } from "../accounts/AccountStore.ts"
import { allFollowers } from "../accounts/FollowerSql.ts"
import { hasRow } from "../db/Lookups.ts"
import { newestFirst, peopleBy } from "../db/Paging.ts"
import { int8s, operations, type Sql, storable } from "../db/Statement.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import { groupOf, isMember } from "../posts/AudienceSql.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { followeesOf } from "../relations/FolloweeSql.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { beginningsOf } from "../search/SearchWords.ts"
import * as GroupEvents from "./GroupEvents.ts"
import * as GroupJoins from "./GroupJoins.ts"
import * as GroupNames from "./GroupNames.ts"
import * as GroupReplies from "./GroupReplies.ts"
import * as GroupReports from "./GroupReports.ts"
import { isOfApp } from "./GroupSql.ts"
import * as ImportantPosts from "./ImportantPosts.ts"

export type { NewGroup } from "./GroupCreation.ts"
export type { GroupJoin } from "./GroupJoins.ts"
export type { NamedGroup } from "./GroupNames.ts"
export type { GroupReply } from "./GroupReplies.ts"

export interface Group {
  readonly id: AccountId
  readonly visibility: Groups.GroupVisibility
  readonly joining: Groups.Joining
  /** Default: `members`. */
  readonly posting?: Groups.Posting
  readonly rules: string
  /** The latest pin first. */
  readonly pins: ReadonlyArray<PostId>
}

/** What a person is to a group. */
export interface Membership {
  readonly group: AccountId
  readonly state: "member" | "requested" | "invited" | "banned" | "none"
  /** Null unless they are a member. */
  readonly role: Groups.GroupRole | null
  /** Whether their role lasts only until a suspended or frozen owner is back. */
  readonly isStandIn: boolean
  readonly inHome: boolean
  readonly notifies: boolean
}

/** `CannotAct`: they are suspended or frozen. `LastOwner`: no other owner can act. */
export type RoleRefusal = "NotMember" | "CannotAct" | "LastOwner"

export interface Unread {
  readonly group: AccountId
  /** Posts of others since the marker, or since they joined. At most `Groups.unreadMax`. */
  readonly count: number
  /** The newest of them, newest first. They may be more than `count`, since the reader's filters may hide some. */
  readonly posts: ReadonlyArray<PostId>
  readonly lastReadId: bigint | null
  readonly newestId: PostId | null
  /** The group's important posts, acknowledged or not. */
  readonly important?: ReadonlyArray<PostId>
}

export interface DirectoryQuery {
  /** A part of the name or the description. Empty for all groups. */
  readonly text: string
  /** For the staff: also suspended groups, and those that are not discoverable. */
  readonly withHidden: boolean
  readonly limit: number
  readonly offset: number
}

const columns =
  "g.account AS id, CASE WHEN g.private THEN 'private' ELSE 'public' END AS visibility, g.joining, g.posting, g.rules, g.pins"

/** The row of a deleted group stays, so that every datacenter finds its posts (GroupSweep.ts). */
const existing = "groups g JOIN accounts a ON a.id = g.account AND NOT a.gone"

/** With spam protection, a group leaves the directory when all its owners are suspended or deleted. */
const isInDirectory = `a.discoverable AND a.disabled_at IS NULL AND NOT ${isLimited("a.id")}
  AND (NOT (SELECT spam_protection()) OR ${isOfApp("a.id")} OR ${
    hasRow(
      "group_roles r JOIN accounts o ON o.id = r.account",
      "r.group_id = a.id AND r.role = 'owner' AND o.disabled_at IS NULL"
    )
  })`

const isFromSuspended = hasRow("authors", "account = i.inviter AND disabled")
const isHeld = hasRow(
  "notifications",
  `account = i.account AND kind = ${numberOf("group.invitation")} AND from_account = i.inviter AND filtered`
)

/** Condition for `group_invitations i`. A group's name would otherwise carry a stranger's message. */
const isWelcome = `keeps_out(i.account, i.inviter) IS NOT TRUE
  AND NOT (spam_protection() AND (${isFromSuspended} OR ${isHeld}))`

const isAny = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0
const idsOf = <A>(rows: ReadonlyArray<{ readonly id: A }>): ReadonlyArray<A> => rows.map(({ id }) => id)

/** The lowest post id of the time in the column. */
const idAt = (time: string): string => `((millis_of(${time}) - ${Snowflake.epochMillis})::bigint << 22)`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const where = (condition: Statement.Fragment) =>
    sql<Group>`SELECT ${sql.literal(columns)} FROM ${sql.literal(existing)} WHERE ${condition}`

  /** Selects from `groups g`. Each `= ANY` replaces a join, which would descend an index for each follow or group. */
  const listedFor = (account: AccountId) => sql<Group>`
    WITH listed AS MATERIALIZED (
      SELECT account FROM groups WHERE account = ANY(${followeesOf(sql, account)} || ARRAY(
        SELECT target FROM follow_requests WHERE account = ${account}
        UNION ALL SELECT group_id FROM group_invitations i WHERE account = ${account} AND ${sql.literal(isWelcome)})))
    SELECT ${sql.literal(columns)} FROM groups g WHERE g.account = ANY(ARRAY(
      SELECT id FROM accounts WHERE id = ANY(ARRAY(TABLE listed)) AND NOT gone AND disabled_at IS NULL))`

  /** The CTE `f`. If it were part of a join, the planner might compare each of the person's follows with each group. */
  const followsOf = (account: AccountId, groups: ReadonlyArray<AccountId>) =>
    sql`f AS MATERIALIZED (SELECT * FROM follows WHERE follower = ${account} AND followee = ANY(${int8s(groups)}))`

  const memberships = (account: AccountId, groups: ReadonlyArray<AccountId>) => sql<Membership>`
    WITH ${followsOf(account, groups)}
    SELECT i.id AS "group", CASE WHEN f.active THEN 'member'
        WHEN EXISTS (SELECT FROM blocks WHERE account = i.id AND target = ${account}) THEN 'banned'
        WHEN EXISTS (SELECT FROM follow_requests WHERE account = ${account} AND target = i.id) THEN 'requested'
        WHEN EXISTS (SELECT FROM group_invitations WHERE group_id = i.id AND account = ${account}) THEN 'invited'
        ELSE 'none' END AS state,
      CASE WHEN f.active THEN coalesce(r.role, 'member') END AS role,
      f.active IS TRUE AND r.former_role IS NOT NULL AS "isStandIn",
      coalesce(f.reblogs, false) AS "inHome", coalesce(f.notify, false) AS notifies
    FROM unnest(${int8s(groups)}) AS i (id)
    LEFT JOIN f ON f.followee = i.id AND f.active
    LEFT JOIN group_roles r ON r.group_id = i.id AND r.account = ${account}`

  const unread = (account: AccountId, groups: ReadonlyArray<AccountId>) => {
    const posts = sql.literal(`posts p WHERE ${groupOf("p")} = f.followee AND p.deleted_at IS NULL`)
    const readUpTo = sql.literal(`greatest(m.last_read_id, ${idAt("f.created_at")})`)
    return sql<Unread>`
      WITH ${followsOf(account, groups)}
      SELECT f.followee AS "group", m.last_read_id AS "lastReadId", newest.id AS "newestId",
        newer.posts, least(cardinality(newer.posts), ${Groups.unreadMax}::int) AS count,
        ARRAY(SELECT post_id FROM important_posts WHERE group_id = f.followee AND NOT ended ORDER BY id DESC) AS important
      FROM f LEFT JOIN group_markers m ON m.account = f.follower AND m.group_id = f.followee
      CROSS JOIN LATERAL (SELECT (SELECT max(p.id) FROM ${posts}) OFFSET 0) newest (id)
      CROSS JOIN LATERAL (SELECT ARRAY(
        SELECT p.id FROM ${posts} AND newest.id > ${readUpTo} AND p.id > ${readUpTo}
          AND p.author <> ${account} ${
            onlyVisible(sql, { viewer: account, context: "profile", visits: "everyGroup" }, "p.id")
          }
        ORDER BY p.id DESC LIMIT ${2 * Groups.unreadMax}
      ) OFFSET 0) newer (posts)
      WHERE f.active`
  }

  /**
   * Finds a name as the search for people does, or the whole text anywhere in the names and the description. Folding is
   * slow, and ASCII needs none.
   */
  const matches = (text: string) => {
    if (text === "") return sql`true`
    const words = SearchText.namesOf(text)
    const isNamed = words.length === 0 ? sql`false` : sql`a.name_words @@ ${beginningsOf(words)}::text::tsquery`
    return sql`(${isNamed} OR strpos((
      SELECT CASE WHEN own ~ '[^ -~\\n]' THEN search_form(own) ELSE lower(own COLLATE pg_c_utf8) END
      FROM concat_ws(' ', a.username, a.display_name, a.note) own
    ), (SELECT search_form(${storable(text)}::text))) > 0)`
  }

  const directory = ({ limit, offset, text, withHidden }: DirectoryQuery) => sql<Group>`
    SELECT ${sql.literal(columns)} FROM ${sql.literal(existing)} JOIN authors w ON w.account = a.id
    WHERE (${withHidden} OR ${sql.literal(isInDirectory)})
      AND ${matches(text)}
    ORDER BY ${sql.literal(allFollowers("a"))} DESC, a.id DESC
    LIMIT ${limit} OFFSET ${offset}`

  /** `AccountStore.update` changes the other fields. */
  const change = (id: AccountId, { avatar, header, joining, posting, rules }: Change) => sql`
    WITH pictures_saved AS (
      UPDATE accounts SET avatar = CASE WHEN ${avatar === undefined} THEN avatar ELSE ${avatar ?? null} END,
        header = CASE WHEN ${header === undefined} THEN header ELSE ${header ?? null} END
      WHERE id = ${id} AND ${avatar !== undefined || header !== undefined}
    )
    UPDATE groups SET joining = coalesce(${joining ?? null}, joining), posting = coalesce(${posting ?? null}, posting),
      rules = coalesce(${rules === undefined ? null : storable(rules)}, rules)
    WHERE account = ${id}`

  /**
   * The lock on the group keeps two owners from leaving it to each other. The one on the follow makes somebody who
   * leaves at this moment lose the new role too (`group_left`).
   */
  const changeRole = Effect.fnUntraced(function*(
    group: AccountId,
    account: AccountId,
    role: Groups.GroupRole,
    isTemporary: boolean
  ): Effect.fn.Return<RoleRefusal | undefined, SqlError.SqlError> {
    const follow =
      yield* sql`SELECT FROM follows WHERE follower = ${account} AND followee = ${group} AND active FOR SHARE`
    yield* sql`SELECT 1 FROM groups WHERE account = ${group} FOR UPDATE`
    const [state] = yield* sql<{ canAct: boolean; isLastOwner: boolean | null; role: Groups.GroupRole }>`
      SELECT can_act_in_group(${account}, ${group}) AS "canAct",
        coalesce((SELECT role FROM group_roles WHERE group_id = ${group} AND account = ${account}), 'member') AS role,
        bool_or(account = ${account}) AND NOT bool_or(account <> ${account} AND can_act_in_group(account, group_id))
          AND NOT EXISTS (SELECT FROM app_groups m WHERE m.account = ${group}) AS "isLastOwner"
      FROM group_roles WHERE group_id = ${group} AND role = 'owner'`
    if (role !== "member" && !state!.canAct) return follow.length === 0 ? "NotMember" : "CannotAct"
    if (role !== "owner" && follow.length > 0 && state!.isLastOwner === true) return "LastOwner"
    yield* role === "member"
      ? sql`DELETE FROM group_roles WHERE group_id = ${group} AND account = ${account}`
      : sql`INSERT INTO group_roles AS r VALUES (${group}, ${account}, ${role}, CASE WHEN ${isTemporary} THEN 'member' END)
          ON CONFLICT (group_id, account) DO UPDATE SET role = excluded.role,
            former_role = CASE WHEN ${isTemporary} THEN nullif(coalesce(r.former_role, r.role), excluded.role) END`
    yield* sql`SELECT FROM settle_stand_ins(${group})`
    if (role !== "member" && Groups.outranks(role, state!.role)) yield* GroupEvents.promoted(sql, group, account, role)
    return undefined
  })

  /** Pins of deleted posts give way. */
  const pin = (group: AccountId, post: PostId) => sql`
    WITH others AS (
      SELECT ARRAY(
        SELECT u.id FROM groups g, unnest(g.pins) WITH ORDINALITY AS u (id, place)
        WHERE g.account = ${group} AND u.id <> ${post}
          AND NOT EXISTS (SELECT FROM posts p WHERE p.id = u.id AND p.deleted_at IS NOT NULL) ORDER BY u.place
      ) AS ids
    )
    UPDATE groups SET pins = ${post}::bigint || ids FROM others
    WHERE account = ${group} AND cardinality(ids) < ${Limits.pinsMax} RETURNING 1`

  return operations("GroupStore", {
    ...GroupReports.make(sql),
    ...GroupJoins.make(sql),
    ...ImportantPosts.make(sql, (group, post) => Effect.map(pin(group, post), isAny)),
    /** The groups that notifications with these subjects are about. */
    ofEvents: (events: ReadonlyArray<bigint>) => GroupEvents.groupsOf(sql, events),
    /** Whether the server has, or had, any group. */
    exist: Effect.map(sql`SELECT 1 FROM groups LIMIT 1`, isAny),
    /** In any order, without unknown and deleted ones. */
    byIds: (ids: ReadonlyArray<AccountId>) => where(sql`g.account = ANY(${int8s(ids)})`),
    byUsername: (username: string): Sql<Group | undefined> =>
      Effect.map(where(sql`a.username_key = ${usernameKey(username)}`), ([group]) => group),
    /** With suspended groups, and deleted private ones. `names` are in lower case. */
    byNames: (names: ReadonlyArray<string>) => GroupNames.byNames(sql, names),
    /** The groups that a person is in, has asked to join or is invited to. */
    ofPerson: listedFor,
    /** The largest group first. */
    directory,
    /** A datacenter knows this of its own people, and of its own groups. */
    memberships,
    /** Returns the members among these people. The same limit applies. */
    membersAmong: (group: AccountId, people: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AccountId>> =>
      Effect.map(
        sql<{ id: AccountId }>`
          SELECT DISTINCT person AS id FROM unnest(${int8s(people)}) person, (SELECT ${group}::bigint AS id) g
          WHERE ${sql.literal(isMember("person", "g.id"))}`,
        idsOf
      ),
    /** Whether the person was removed or banned after this time, and has no invitation of a moderator now. */
    isRemovedSince: (group: AccountId, account: AccountId, millis: number): Sql<boolean> =>
      Effect.map(
        sql`SELECT FROM group_removals WHERE account = ${account} AND group_id = ${group} AND removed_at >= ${new Date(
          millis
        )}
          AND NOT EXISTS (SELECT FROM group_invitations WHERE group_id = ${group} AND account = ${account})`,
        isAny
      ),
    /** The moderators and owners. */
    roles: (group: AccountId) =>
      sql<
        { id: AccountId; role: Groups.GroupRole }
      >`SELECT account AS id, role FROM group_roles WHERE group_id = ${group}`,
    /** Whether the person is an owner and no stand-in. Every datacenter knows this, also without their follow. */
    isLastingOwner: (group: AccountId, account: AccountId): Sql<boolean> =>
      Effect.map(
        sql`SELECT FROM group_roles WHERE group_id = ${group} AND account = ${account} AND role = 'owner' AND former_role IS NULL`,
        isAny
      ),
    ownedCount: (account: AccountId): Sql<number> =>
      Effect.map(
        sql`${listedFor(account)}
          AND g.account IN (SELECT group_id FROM group_roles WHERE account = ${account} AND role = 'owner')`,
        (groups) => groups.length
      ),
    unread,
    replies: (query: GroupReplies.RepliesQuery) => GroupReplies.read(sql, query),
    /** A marker only moves forwards. */
    markRead: (account: AccountId, group: AccountId, id: bigint) =>
      Effect.asVoid(sql`
        INSERT INTO group_markers AS m VALUES (${account}, ${group}, ${id})
        ON CONFLICT (account, group_id) DO UPDATE SET last_read_id = greatest(m.last_read_id, excluded.last_read_id)`),
    change: (id: AccountId, wanted: Change) => Effect.asVoid(change(id, wanted)),
    /** Returns why it has changed nothing. Undefined if they have the role now. */
    changeRole: (
      group: AccountId,
      account: AccountId,
      role: Groups.GroupRole,
      isTemporary: boolean
    ): Sql<RoleRefusal | undefined> => sql.withTransaction(changeRole(group, account, role, isTemporary)),
    /** A later block between the person and the group or the `inviter` ends the invitation (`group_blocked`). */
    setInvited: (group: AccountId, account: AccountId, isInvited: boolean, inviter?: AccountId) =>
      Effect.asVoid(
        isInvited
          ? sql`INSERT INTO group_invitations (group_id, account, inviter) VALUES (${group}, ${account}, ${
            inviter ?? null
          }) ON CONFLICT DO NOTHING`
          : sql`DELETE FROM group_invitations WHERE group_id = ${group} AND account = ${account}`
      ),
    invitations: (group: AccountId, query: CursorQuery): Sql<People> =>
      Effect.map(
        sql<People[number]>`
          SELECT account AS id, i.id AS cursor FROM group_invitations i
          WHERE group_id = ${group} AND ${peopleBy(sql, "i.id", "i.account", query)}`,
        (rows) => newestFirst(query, rows)
      ),
    /** Returns false if the group has `Limits.pinsMax` other pins. */
    setPinned: (group: AccountId, post: PostId, isPinned: boolean): Sql<boolean> =>
      isPinned
        ? Effect.map(pin(group, post), isAny)
        : Effect.as(sql`UPDATE groups SET pins = array_remove(pins, ${post}::bigint) WHERE account = ${group}`, true),
    /** Keeps an uploaded picture of a group. GroupSweep.ts deletes those that the group does not show. */
    keepPicture: (media: bigint) => Effect.asVoid(sql`UPDATE media SET expires_at = NULL WHERE id = ${media}`)
  })
})

export class GroupStore extends Context.Service<GroupStore>()("rookery/store/GroupStore", { make }) {}
