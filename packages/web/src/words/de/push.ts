/** Texts about push notifications. */
export const push = {
  title: "Push-Mitteilungen",
  here: "Auf diesem Gerät benachrichtigen",
  hint: "Auch wenn die App geschlossen ist.",
  blocked: "Mitteilungen dieser Website sind blockiert. Erlaube sie in den Einstellungen deines Browsers.",
  unsupported:
    "Dieser Browser kann von dieser Website keine Push-Mitteilungen empfangen. Füge sie auf iPhone oder iPad zuerst zum Home-Bildschirm hinzu.",
  failed: "Push-Mitteilungen konnten nicht eingeschaltet werden",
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
    posts: "Neue Beiträge, die du abonniert hast",
    polls: "Beendete Umfragen",
    edits: "Änderungen an Beiträgen, die du geteilt oder zitiert hast",
    staff: "Meldungen und Registrierungen"
  }
}

/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "E-Mail",
  hint: "Ungelesene Mitteilungen und eine Zusammenfassung, wenn du weg bist",
  unread: "Ungelesene Mitteilungen",
  unreadHint: "Was 10 Minuten ungelesen bleibt, kommt gesammelt in einer E-Mail, höchstens einmal pro Stunde.",
  topics: {
    mentions: "Erwähnungen und Zitate",
    messages: "Nachrichten",
    followRequests: "Folgeanfragen"
  },
  away: "Wenn du weg bist",
  awayHint: "Die beliebtesten Beiträge deiner Startseite. Sie kommen nur, wenn du nicht hier warst.",
  digest: "Zusammenfassung",
  digests: {
    off: "Aus",
    daily: "Täglich",
    weekly: "Wöchentlich"
  },
  language: "Sprache dieser E-Mails",
  obstacles: {
    no_mail_server: "Dieser Server verschickt keine E-Mails",
    no_address: "Dein Konto hat keine gültige E-Mail-Adresse, deshalb bekommst du keine E-Mails.",
    refused: "Der Mailserver hat deine Adresse abgelehnt, deshalb bekommst du keine E-Mails."
  },
  changeAddress: "E-Mail-Adresse ändern",
  owner: {
    hint: "Welche E-Mails Mitglieder standardmäßig bekommen",
    noServer: "Dieser Server hat noch keinen Mailserver. Setze SMTP_URL und starte ihn neu.",
    defaults: "Vorgaben für Mitglieder",
    defaultsHint: "Sie gelten, bis Mitglieder selbst wählen. Was ein Mitglied ausgeschaltet hat, bleibt aus.",
    postTexts: "Text der Beiträge mitschicken",
    postTextsHint: "Ist das aus, nennen E-Mails nur, wer geschrieben hat, mit einem Link."
  }
}
