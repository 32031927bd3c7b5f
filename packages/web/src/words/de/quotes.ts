/** Texts about quotes. */
export const quotes = {
  quote: "Zitieren",
  notAllowed: "Du kannst diesen Beitrag nicht zitieren",
  remove: "Zitierten Beitrag entfernen",
  policy: "Wer zitieren darf",
  newPosts: "Wer neue Beiträge zitieren darf",
  thisPost: "Diesen Beitrag dürfen zitieren",
  earlierStay: "Bestehende Zitate bleiben. Du kannst deinen Beitrag aus jedem davon entfernen.",
  revoke: "Meinen Beitrag aus diesem Zitat entfernen",
  revokeQuestion: "Deinen Beitrag aus diesem Zitat entfernen? Das lässt sich nicht rückgängig machen.",
  none: "Noch keine Zitate",
  list: "Zitate ansehen",
  ownHint:
    "Im Menü eines Zitats kannst du deinen Beitrag daraus entfernen. Nach einer Blockierung steht das Zitat ohne seinen Text in der Liste.",
  hidden: "Die Zitate sind für dich ausgeblendet",
  policies: { public: "Alle", followers: "Meine Follower", nobody: "Nur ich" },
  choices: { public: "Alle dürfen zitieren", followers: "Follower dürfen zitieren", nobody: "Keine Zitate" }
}
