/** Texts about groups. */
import { counted } from "../../Grammar.ts"

export const groups = {
  mine: "My groups",
  directory: "Find groups",
  search: "Search for groups",
  searchPosts: "Search this group’s posts",
  noneMine: "You’re not in any groups yet",
  none: "No groups yet",
  hint: "A group is a place for the posts of a class, a team or a club.",
  create: "New group",
  createNow: "Create group",
  mayNotCreate: "You can’t create a group on this server",
  memberCount: counted("en", { one: "# member", other: "# members" }),
  unread: counted("en", { one: "# unread post", other: "# unread posts" }),

  name: "Name",
  username: "Username",
  usernameHint: "Letters, digits and underscores. It can’t be changed later.",
  description: "Description",
  seenByAll: "Anyone can see the name, description and rules, even of a private group.",
  whoReads: "Who can read it",
  staysSo: "This can’t be changed later.",
  visibility: {
    public: "Public group",
    private: "Private group"
  },
  visibilityHints: {
    public: "Anyone who can read this server can read its posts.",
    private: "Only members can read its posts, including earlier ones."
  },
  whoJoins: "Who can join",
  joining: {
    open: "Anyone can join",
    approval: "Moderators approve new members",
    invitation: "By invitation only"
  },
  discoverable: "List it in the directory",

  join: "Join",
  ask: "Ask to join",
  withdraw: "Withdraw request",
  accept: "Accept",
  decline: "Decline",
  states: {
    invited: "You’re invited",
    requested: "Waiting for approval",
    banned: "You’re banned from this group"
  },
  leave: "Leave group",
  leaveQuestion: (name: string) => `Leave ${name}? Your posts stay in the group.`,
  choices: "Your settings",
  home: "Show its posts in Home",
  notify: "Notify me of new posts",
  members: "Members",
  roles: {
    member: "Member",
    moderator: "Moderator",
    owner: "Group owner"
  },
  repliesAtLeast: counted("en", { one: "At least # reply", other: "At least # replies" }),
  noPosts: "No posts yet",
  closed: "This group is private",
  closedHint: "Only members can see its posts and who is in it.",
  ownPosts: "Your posts in this group",
  ownPostsHint: "The members can still read them. You can delete them here.",

  writeIn: "Write to the group",
  audience: {
    public: (name: string) => `Posting in ${name}. Anyone can see this.`,
    private: (name: string) => `Only members of ${name} can see this.`
  },
  membersOnly: {
    seenByAll: "All members of this server can see the name, description and rules, even of a private group.",
    audience: { public: (name: string) => `Posting in ${name}. All members of this server can see this.` },
    readers: {
      public: "All members of this server can see this.",
      unlisted: "All members of this server can see this, but it stays out of public timelines."
    }
  },
  readers: {
    public: "Anyone can see this.",
    unlisted: "Anyone can see this, but it stays out of public timelines.",
    private: "Only your followers and the people you mention can see this.",
    direct: "Only the people you mention can see this.",
    comment: "Only people who can see the original post can see this.",
    only_me: "Only you can see this."
  },
  gone: "This group isn’t available.",
  goneName: "Unavailable group",
  unclear: (name: string) => `${name} is a private group. To post there, begin with its name. Otherwise, remove the @.`,
  joinFirst: (name: string) => `Only members can post in ${name}.`,
  otherGroup: (name: string) => `This post can’t go to ${name}. Don’t begin it with that name.`,

  notified: {
    "group.invitation": (group: string, who: string) => `${who} invited you to ${group}`,
    "group.request": (group: string, who: string, _count: number) => `${who} asked to join ${group}`,
    "group.approval": (group: string) => `Your request to join ${group} was approved`,
    "group.owner": (group: string) => `You are now an owner of ${group}`,
    "group.moderator": (group: string) => `You are now a moderator of ${group}`,
    "group.removal": (group: string) => `You were removed from ${group}`,
    "group.post_removal": (group: string) => `A moderator deleted your post in ${group}`
  },
  seeInvitation: "View invitation",
  seeRequests: "View requests",

  manage: "Manage group",
  tabs: {
    requests: "Requests",
    invitations: "Invitations",
    bans: "Bans",
    reports: "Reports"
  },
  empty: {
    requests: "No one is waiting to join",
    invitations: "No open invitations",
    bans: "No one is banned",
    reports: "No open reports"
  },
  find: {
    invitations: "Search for people to invite",
    bans: "Search for people to ban"
  },
  requestsWaiting: "People are asking to join",
  reportsWaiting: "There are open reports",
  link: {
    title: "Join link",
    hint: "Anyone who has the link or its QR code can join without asking.",
    newcomers: {
      admitted: "Anyone who has it can join, and create an account for that.",
      approval: "Anyone who has it can join. New accounts wait for approval by the server’s moderators.",
      refused: "Anyone who has it and an account here can join. It doesn’t create accounts."
    },
    end: "End link",
    dependsOn: (name: string) => `It works only while ${name} is a moderator or an owner of this group.`,
    endsWithRole:
      "The group’s join link and its QR code then stop working, because the link ends with its maker’s role. Another moderator or owner can make a new one.",
    endQuestion: "End this link? It stops working, and so does its QR code. People who have joined stay.",
    paused: "Not working at the moment",
    invalid: "This link no longer works",
    invalidHint: "Ask the group’s moderators for a new one."
  },
  personal: {
    isFor: (name: string) => `This invitation is for ${name}`,
    forOther: "This invitation is for another email address",
    loggedInAs: (name: string) =>
      `You’re logged in as ${name}. If the invitation is yours and this account isn’t, log out first.`,
    logOut: "Log out and continue",
    isMine: (name: string) => `It’s for me: join as ${name}`,
    question: (name: string) =>
      `Join as ${name}? The link works only once, so do this only if the invitation is for you.`
  },
  invitePeople: "Invite people",
  invite: "Invite",
  invited: (name: string) => `Invited ${name}`,
  uninvite: "Withdraw",
  admit: "Approve",
  reject: "Reject",
  appoint: {
    member: "Make a regular member",
    moderator: "Make moderator",
    owner: "Make group owner"
  },
  ownerQuestion: (name: string) => `Make ${name} an owner? Owners can change your role and delete the group.`,
  remove: "Remove from group",
  removeQuestion: (name: string) => `Remove ${name} from the group? Their posts stay.`,
  ban: "Ban",
  banQuestion: (name: string) =>
    `Ban ${name}? They leave the group, and their posts are unpinned. They can’t join or take part until you lift the ban.`,
  unban: "Lift ban",
  pin: "Pin in group",
  unpin: "Unpin from group",
  pinned: "Pinned in the group",
  important: {
    title: "Important post",
    list: (count: number) => `Important posts (${count})`,
    gotIt: "Got it",
    gotItHint: "The moderators see that you confirmed",
    confirmed: "Confirmed",
    mark: "Mark as important",
    question:
      "All members are notified here. They get push and email only as their settings allow, and email is usually off. The post is pinned, and stays at the top for each member until they press “Got it”. You see who hasn’t.",
    notify: "Notify all members",
    marked: "Marked as important",
    unmark: "Unmark as important",
    unmarked: "No longer important. It stays pinned.",
    waiting: "Not confirmed yet",
    waitingCount: (waiting: number, asked: number) => `Not confirmed yet: ${waiting} of ${asked}`,
    everyone: "Everyone has confirmed",
    more: "Show more"
  },
  removePost: "Delete from group",
  reportAbout: (name: string) => `Report about ${name}`,
  reportsHint: "The server’s moderators get these reports too. You don’t see who sent them.",
  postsGone: "The reported posts have been deleted.",
  resolve: "Mark as resolved",
  delete: "Delete group",
  deleteQuestion: (name: string) => `Delete ${name} with the posts of all its members? This can’t be undone.`,
  typeName: (name: string) => `To confirm, type the group’s name: ${name}`,

  staffHint: "All groups, and who can create them",
  whoCreates: "Who can create groups",
  creators: {
    member: "Everyone",
    moderator: "Moderators and above",
    admin: "Admins and server owners",
    owner: "Only server owners"
  },
  read: "Read posts",
  readingIsLogged: "This group is private. The moderation log records that you read it.",
  actingIsLogged:
    "You’re here as the server’s staff. The moderation log records your changes, and what you read of a private group.",
  invitedTo: "New members join these groups"
}
