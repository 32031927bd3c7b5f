/** Texts about push notifications. */
export const push = {
  title: "Push notifications",
  here: "Notify me on this device",
  hint: "Also while the app is closed.",
  blocked: "Notifications from this site are blocked. Allow them in your browser’s settings.",
  unsupported:
    "This browser cannot get push notifications from this site. On an iPhone or iPad, add it to the Home Screen first.",
  failed: "Push notifications could not be turned on",
  offer: {
    title: "Add this app to your Home Screen",
    onIos: "Tap your browser’s Share button, then “Add to Home Screen”. There you can also turn on notifications.",
    elsewhere: "Open your browser’s menu, then choose “Add to Home screen” or “Install app”.",
    isOn: "Push notifications are on"
  },
  from: "From",
  senders: {
    all: "Everyone",
    followed: "People you follow",
    follower: "Your followers"
  },
  topics: {
    mentions: "Mentions and quotes",
    likes: "Likes",
    reposts: "Reposts",
    follows: "New followers and follow requests",
    posts: "Important posts, and new ones that you asked to be notified of",
    polls: "Polls that have ended",
    edits: "Edits of posts you reposted or quoted",
    groups: "Groups and your reports",
    staff: "Reports and sign-ups"
  }
}
