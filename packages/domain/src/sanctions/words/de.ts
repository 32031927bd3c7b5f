/** The German texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "Verwarnung", effect: "Das Konto funktioniert wie bisher." },
    sensitive: {
      title: "Medien als heikel markiert",
      effect: "Bilder und Videos des Kontos stehen hinter einer Warnung."
    },
    silence: {
      title: "Konto eingeschränkt",
      effect:
        "Nur Follower sehen die Beiträge des Kontos in Timelines, Threads und der Suche. Neues Folgen muss bestätigt werden."
    },
    disable: {
      title: "Konto eingefroren",
      effect: "Das Konto kann nicht benutzt werden. Profil und Beiträge bleiben sichtbar."
    },
    suspend: {
      title: "Konto gesperrt",
      effect: "Das Konto kann nicht benutzt werden, Profil und Beiträge sind verborgen."
    }
  },
  appeals: {
    pending: "Der Einspruch wartet auf eine Entscheidung",
    approved: "Dem Einspruch wurde stattgegeben",
    rejected: "Der Einspruch wurde abgelehnt"
  },
  title: "Kontostatus",
  none: "Keine Verwarnungen oder Sanktionen",
  until: (time: string) => `Bis ${time}`,
  forGood: "Unbefristet",
  ended: "Beendet",
  lifted: "Aufgehoben",
  rules: "Betroffene Regeln:",
  appealLabel: "Warum sollte das aufgehoben werden? Du kannst einmal Einspruch einlegen.",
  appeal: "Einspruch senden"
}
