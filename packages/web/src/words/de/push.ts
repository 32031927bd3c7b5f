/** Texts about push notifications. */
export const push = {
  title: "Push-Mitteilungen",
  here: "Auf diesem Gerät benachrichtigen",
  hint: "Auch wenn die App geschlossen ist.",
  blocked: "Mitteilungen dieser Website sind blockiert. Erlaube sie in den Einstellungen deines Browsers.",
  unsupported:
    "Dieser Browser kann von dieser Website keine Push-Mitteilungen empfangen. Füge sie auf iPhone oder iPad zuerst zum Home-Bildschirm hinzu.",
  failed: "Push-Mitteilungen konnten nicht eingeschaltet werden",
  offer: {
    title: "App zum Home-Bildschirm hinzufügen",
    onIos:
      "Tippe im Browser auf „Teilen“ und dann auf „Zum Home-Bildschirm“. Dort kannst du auch Mitteilungen einschalten.",
    elsewhere: "Wähle im Menü deines Browsers „Zum Startbildschirm hinzufügen“ oder „App installieren“.",
    isOn: "Push-Mitteilungen sind eingeschaltet"
  },
  from: "Von",
  senders: {
    all: "Allen",
    followed: "Leuten, denen du folgst",
    follower: "Deinen Followern"
  },
  topics: {
    mentions: "Erwähnungen und Zitate",
    likes: "Gefällt mir",
    reposts: "Geteilte Beiträge",
    follows: "Neue Follower und Anfragen",
    posts: "Wichtige Beiträge und neue, die du abonniert hast",
    polls: "Beendete Umfragen",
    edits: "Änderungen an Beiträgen, die du geteilt oder zitiert hast",
    groups: "Gruppen und deine Meldungen",
    staff: "Meldungen und Registrierungen"
  }
}
