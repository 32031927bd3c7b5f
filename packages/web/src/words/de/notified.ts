/** Texts about notifications. */
import { counted } from "../Grammar.ts"

const others = counted("de", { one: "1 weitere Person", other: "# weitere" })
const people = counted("de", { one: "1 Person", other: "# Personen" })

export const notified = {
  whoAndOthers: (name: string, count: number) => `${name} und ${others(count)}`,
  what: {
    favourite: (who: string, count: number) => `${who} ${count === 1 ? "mag" : "mögen"} deinen Beitrag`,
    reblog: (who: string, count: number) => `${who} ${count === 1 ? "hat" : "haben"} deinen Beitrag geteilt`,
    follow: (who: string, count: number) => `${who} ${count === 1 ? "folgt" : "folgen"} dir jetzt`,
    follow_request: (who: string, count: number) => `${who} ${count === 1 ? "möchte" : "möchten"} dir folgen`,
    mention: (who: string) => `${who} hat dich erwähnt`,
    update: (who: string) => `${who} hat einen Beitrag bearbeitet, den du geteilt hast`,
    status: (who: string) => `${who} hat etwas gepostet`,
    quote: (who: string) => `${who} hat deinen Beitrag zitiert`,
    quoted_update: (who: string) => `${who} hat einen Beitrag bearbeitet, den du zitiert hast`,
    poll: () => "Eine Umfrage ist beendet"
  },
  reacted: (who: string, emoji: string) => `${who} hat mit ${emoji} auf deinen Beitrag reagiert`,
  replies: counted("de", { one: "# Antwort auf deinen Beitrag", other: "# Antworten auf deinen Beitrag" }),
  fromApp: (name: string) => `Mitteilung von ${name}`,
  review: {
    "review.pending": "Dein Beitrag wartet auf die Freigabe durch die Moderation",
    "review.approval": "Die Moderation hat deinen Beitrag freigegeben",
    "review.rejection": "Die Moderation hat deinen Beitrag abgelehnt"
  },
  notPublished: "Dein Beitrag wurde nicht veröffentlicht",
  failure: {
    kept: "Nicht veröffentlicht. Der Beitrag wird 30 Tage nach seinem Termin gelöscht, wenn du keinen neuen wählst.",
    account_locked: "Dein Konto war eingefroren oder gesperrt.",
    parent_deleted: "Der Beitrag, auf den er antwortet, wurde gelöscht.",
    reply_refused: "Du kannst in diesem Thread nicht mehr antworten.",
    quote_refused: "Du kannst diesen Beitrag nicht mehr zitieren.",
    group_refused: "Du kannst in dieser Gruppe nicht mehr posten.",
    unclear_audience: "Der Text beginnt mit dem Namen einer privaten Gruppe.",
    keyword_refused: "Dieser Beitrag enthält ein Wort, das die Serverregeln nicht erlauben.",
    too_many_held:
      "Dieser Beitrag braucht eine Freigabe, und darauf warten schon zu viele Beiträge. Versuch es später noch einmal.",
    attachment_gone: "Ein Anhang fehlt.",
    unreachable: "Der Server konnte nicht prüfen, wer auf den Beitrag antworten oder ihn zitieren darf.",
    restored: "Der Server wurde aus einer Sicherung wiederhergestellt. Prüfe, ob der Beitrag schon erschienen ist.",
    unknown: "Der Grund ist unbekannt."
  },
  show: { all: "Alle", mentions: "Erwähnt", likes: "Gefällt mir", reposts: "Geteilt", follows: "Follower" },
  fresh: "Neue Mitteilungen",
  emptyTitle: "Noch nichts",
  empty: {
    all: "Wenn dir jemand antwortet oder folgt oder deine Beiträge mag, siehst du es hier.",
    mentions: "Wenn dir jemand antwortet oder dich in einem Beitrag erwähnt, siehst du es hier.",
    likes: "Wenn jemand deine Beiträge mag, siehst du es hier.",
    reposts: "Wenn jemand deine Beiträge teilt, siehst du es hier.",
    follows: "Wenn dir jemand folgt, siehst du es hier."
  },
  firstPost: "Beitrag schreiben",

  // Requests
  safety: {
    title: "Schutzmodus",
    until: (time: string) => `Der Schutzmodus ist an bis ${time}`,
    hint:
      "Nur das Team und Leute, denen du folgst, können dir antworten, dich zitieren, dir schreiben oder dich benachrichtigen. Mitteilungen und Nachrichten von anderen werden gefiltert, auch ungelesene und die der letzten 24 Stunden.",
    day: "Für einen Tag einschalten",
    week: "Für eine Woche einschalten",
    off: "Ausschalten"
  },
  bulk: {
    selectAll: "Alle auswählen",
    selectNone: "Auswahl aufheben",
    accept: (count: number) => `Annehmen (${count})`,
    dismiss: (count: number) => `Verwerfen (${count})`,
    block: (count: number) => `Blockieren (${count})`,
    question: (count: number) => `${people(count)} blockieren? Wer blockiert ist, kann dir weder folgen noch schreiben.`
  },
  requestsTitle: "Gefilterte Mitteilungen",
  requestsWaiting: (count: number) => `Von ${people(count)}, die du vielleicht nicht kennst`,
  requestsEmpty: "Niemand wartet",
  requestsEmptyHint: "Mitteilungen von Personen, die du vielleicht nicht kennst, warten hier, wenn du das möchtest.",
  messageRequests: "Nachrichtenanfragen",
  messageRequestsEmpty: "Keine Nachrichtenanfragen",
  requestsSettings: "Auswählen, was gefiltert wird",
  count: counted("de", { one: "# Mitteilung", other: "# Mitteilungen" }),
  accept: "Annehmen",
  dismiss: "Verwerfen",
  accepted: (name: string) => `Du bekommst jetzt Mitteilungen von ${name}`
}
