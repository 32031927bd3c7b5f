/** Texts about lists and followed hashtags. */
import { counted } from "../Grammar.ts"

export const lists = {
  hint: "Eine Liste ist eine eigene Timeline mit Leuten, die du auswählst.",
  empty: "Du hast noch keine Listen",
  create: "Neue Liste",
  name: "Name",
  namePlaceholder: "Familie, Nachrichten, Vögel …",
  edit: "Liste bearbeiten",
  settings: "Einstellungen",
  members: "Personen",
  memberCount: counted("de", { one: "# Person", other: "# Personen" }),
  replies: "Welche Antworten erscheinen?",
  repliesPolicy: {
    list: "Antworten an Personen in der Liste",
    followed: "Antworten an Personen, denen du folgst",
    none: "Keine"
  },
  exclusive: "Nicht auf der Startseite zeigen",
  exclusiveHint: "Beiträge von Personen in dieser Liste erscheinen nur hier.",
  remove: "Liste löschen",
  removeSure: "Die Liste wird gelöscht. Den Personen darin folgst du weiterhin.",
  removed: (title: string) => `${title} ist gelöscht`,
  noPosts: "Noch keine Beiträge",
  noPostsHint: "Beiträge von Personen in dieser Liste erscheinen hier.",
  noMembers: "In dieser Liste ist noch niemand",
  addPeople: "Personen hinzufügen",
  find: "Personen zum Hinzufügen suchen",
  add: "Hinzufügen",
  takeOut: "Entfernen",

  tags: "Gefolgte Hashtags",
  tagsHint: "Beiträge mit diesen Hashtags erscheinen auf der Startseite.",
  tagsEmpty: "Du folgst noch keinen Hashtags",
  tagsEmptyHint: "Öffne einen Hashtag und tippe auf „Folgen“. Beiträge dazu erscheinen dann auf der Startseite.",
  explore: "Entdecken"
}
