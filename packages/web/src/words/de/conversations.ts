/** Texts about messages: posts that only the people in a conversation can read. */
import { counted } from "../Grammar.ts"

export const conversations = {
  requests: (count: string) => `Anfragen (${count})`,
  empty: "Noch keine Nachrichten",
  emptyHint: "Schreib einer Person oder einer kleinen Gruppe. Nachrichten sind nie öffentlich.",
  write: "Neue Nachricht",
  writeTo: (name: string) => `Nachricht an ${name}`,
  unread: "Ungelesen",
  withNobody: "Nur du",
  options: "Optionen",
  markRead: "Als gelesen markieren",
  markUnread: "Als ungelesen markieren",
  remove: "Unterhaltung entfernen",
  removeQuestion: "Diese Unterhaltung aus deinen Nachrichten entfernen? Die anderen behalten sie.",
  removed: "Unterhaltung entfernt",
  you: "Du: ",

  // Choosing recipients
  to: "An",
  find: "Nach Name oder Benutzername suchen",
  takeOut: (name: string) => `${name} entfernen`,
  full: (count: number) => `Eine Unterhaltung kann bis zu ${count} weitere Personen haben.`,
  nobody: "Wähle, wer diese Nachricht bekommt.",

  // A conversation
  start: (names: string) => `Hier beginnt deine Unterhaltung mit ${names}.`,
  notEncrypted: "Nachrichten sind nicht Ende-zu-Ende-verschlüsselt.",
  earlier: "Frühere Nachrichten zeigen",
  sentEarlier:
    "Deine frühere Nachricht wurde doch gesendet. Deine Änderungen sind noch hier: Sende sie zusätzlich oder entferne sie.",
  placeholder: "Schreib eine Nachricht",
  send: "Senden",
  blocked: (name: string) => `Du hast ${name} blockiert. Heb die Blockierung auf, um zu schreiben.`,
  unreachable: (name: string) => `Du kannst ${name} keine Nachrichten senden.`,
  leave: "Unterhaltung verlassen",
  leaveQuestion:
    "Diese Unterhaltung verlassen? Die anderen erfahren es, und du bekommst keine Nachrichten mehr daraus. Wenn du darin schreibst, bist du wieder dabei.",
  farewell: "Ich habe diese Unterhaltung verlassen.",
  left: "Du hast diese Unterhaltung verlassen",
  leftUntold: "Du hast diese Unterhaltung verlassen, aber die anderen konnten nicht informiert werden.",
  rejoin: "Du hast diese Unterhaltung verlassen. Schreib eine Nachricht, um wieder dabei zu sein.",
  gone: counted("de", { one: "1 nicht verfügbares Konto", other: "# nicht verfügbare Konten" }),
  ended: "Ein Konto in dieser Unterhaltung ist nicht verfügbar. Deshalb sind hier keine neuen Nachrichten möglich.",
  continue: "Mit den anderen fortsetzen",

  // People whom the text mentions
  confirm: (names: string) => `Auch an ${names} senden?`,
  confirmOnly: (names: string) => `An ${names} senden?`,
  confirmHint: "Alle, die du erwähnst, können diese Nachricht lesen.",
  leaveOutHint: "Wenn du sie weglässt, wird der Name ohne @ gesendet.",
  include: (names: string) => `${names} hinzufügen und senden`,
  leaveOut: (names: string) => `Ohne ${names} senden`,
  keepWriting: "Weiter bearbeiten"
}
