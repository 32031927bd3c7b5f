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
    hint: "Der Mailserver, und welche E-Mails Mitglieder bekommen",
    server: "Mailserver",
    serverHint:
      "Mit E-Mail können Mitglieder ihr Passwort zurücksetzen und erfahren, was sie verpasst haben. Diese Angaben findest du bei deinem Mailanbieter unter „SMTP“.",
    fields: {
      host: "Host",
      port: "Port",
      portHint: "Meist 587 oder 465.",
      username: "Benutzername",
      password: "Passwort",
      passwordKept: "Ein Passwort ist gespeichert. Lass das Feld leer, um es zu behalten.",
      passwordCleared: "Das gespeicherte Passwort geht an keinen anderen Host. Gib es neu ein.",
      sender: "Absenderadresse",
      senderHint: "E-Mails kommen von dieser Adresse, mit dem Namen deines Servers."
    },
    willConfirm:
      "Sobald du speicherst, müssen neue Konten ihre E-Mail-Adresse bestätigen. Für bisherige Mitglieder ändert sich nichts.",
    confirms: "Neue Konten müssen jetzt ihre E-Mail-Adresse bestätigen. Für bisherige Mitglieder ändert sich nichts.",
    noConfirmation: "Neue Konten müssen ihre E-Mail-Adresse nicht bestätigen.",
    changeConfirmation: "Unter Registrierung ändern",
    remove: "Entfernen",
    removeMeaning:
      "Der Server verschickt dann keine E-Mails mehr, und Mitglieder können ihr Passwort nicht mehr selbst zurücksetzen. Das gespeicherte Passwort wird gelöscht.",
    test: {
      title: "Test",
      hint: "Schickt mit den gespeicherten Einstellungen eine E-Mail an deine eigene Adresse.",
      send: "Test-E-Mail senden",
      sending: "Warten auf den Mailserver …",
      accepted: (to: string): string => `Der Mailserver hat die E-Mail an ${to} angenommen. Seine Antwort:`,
      refused: (to: string): string => `Der Mailserver hat die E-Mail an ${to} abgelehnt. Seine Antwort:`,
      failed: (to: string): string => `Die E-Mail an ${to} hat den Mailserver nicht erreicht. Prüfe Host und Port.`,
      unanswered: (to: string): string =>
        `Der Mailserver hat die E-Mail an ${to} bekommen, aber nicht geantwortet. Sie kann noch ankommen.`
    },
    hasServer: "E-Mails gehen über den Mailserver aus SMTP_URL hinaus.",
    defaults: "Vorgaben für Mitglieder",
    defaultsHint: "Sie gelten, bis Mitglieder selbst wählen. Was ein Mitglied ausgeschaltet hat, bleibt aus.",
    postTexts: "Text der Beiträge mitschicken",
    postTextsHint: "Ist das aus, nennen E-Mails nur, wer geschrieben hat, mit einem Link."
  }
}
