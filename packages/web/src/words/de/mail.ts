/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "E-Mail",
  hint: "Ungelesene Mitteilungen und eine Zusammenfassung, wenn du weg bist",
  unread: "Ungelesene Mitteilungen",
  unreadHint: "Was 10 Minuten ungelesen bleibt, kommt gesammelt in einer E-Mail, höchstens einmal pro Stunde.",
  topics: {
    mentions: "Erwähnungen und Zitate",
    messages: "Nachrichten",
    followRequests: "Folgeanfragen",
    groups: "Gruppen und deine Meldungen"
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
    server: "Mailserver",
    hasServer: "E-Mails gehen über den Mailserver aus SMTP_URL hinaus.",
    defaults: "Vorgaben für Mitglieder",
    defaultsHint: "Sie gelten, bis Mitglieder selbst wählen. Was ein Mitglied ausgeschaltet hat, bleibt aus.",
    postTexts: "Text der Beiträge mitschicken",
    postTextsHint: "Ist das aus, nennen E-Mails nur, wer geschrieben hat, mit einem Link."
  }
}
