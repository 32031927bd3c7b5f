/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted } from "../../Grammar.ts"

export const batches = {
  title: "Sammelaktionen",
  hint: "Entscheidungen über viele Konten auf einmal",
  empty: "Noch keine Sammelaktionen",
  filters: {
    name: "Nach Namen suchen",
    active: "Nur aktive",
    more: "Weitere Filter",
    posted: "Wort oder Link in einem Beitrag",
    email_domain: "E-Mail-Domain",
    ip: "IP-Adresse oder Netz",
    joined_after: "Beigetreten nach",
    joined_before: "Beigetreten vor",
    batch: "Konten einer Sammelaktion"
  },
  newcomer: "Neu",
  pending: "Wartet auf Freigabe",
  groupOwner: "Gruppeninhaber",
  select: (name: string) => `${name} auswählen`,
  selectAll: "Alle Treffer auswählen",
  selectNone: "Auswahl aufheben",
  spared: counted("de", { other: "Ausgelassene etablierte Konten und Gruppeninhaber: #" }),
  selectSpared: "Auch auswählen",
  admittedTag: "Eingeladen oder freigegeben",
  admitted: counted("de", { other: "Eingeladene oder freigegebene Konten in der Auswahl: #" }),
  spareAdmitted: "Diese auslassen",
  onlyNewest: counted("de", { other: "Nur die neuesten # Treffer passen in eine Sammelaktion." }),
  actions: {
    suspend: counted("de", { one: "# Konto sperren", other: "# Konten sperren" }),
    approve: counted("de", { one: "# Konto freigeben", other: "# Konten freigeben" }),
    vouch: counted("de", { one: "Für # Konto bürgen", other: "Für # Konten bürgen" }),
    reject: counted("de", { one: "# Konto ablehnen", other: "# Konten ablehnen" })
  },
  hints: {
    suspend:
      "Ihre Beiträge werden verborgen und Meldungen über sie erledigt. Sie erhalten keine E-Mail. Du kannst das rückgängig machen.",
    approve: "Die Grenzen für neue Konten gelten dann nicht für sie.",
    vouch:
      "Die Grenzen für neue Konten enden für sie, und deshalb zurückgehaltene Beiträge kommen an. Blockierungen und Filter der Mitglieder gelten weiter. Das lässt sich nicht rückgängig machen.",
    reject: "Die Konten werden gelöscht und erhalten keine E-Mail. Das lässt sich nicht rückgängig machen.",
    undo:
      "Die Sperren dieser Sammelaktion werden aufgehoben und ihre Meldungen wieder geöffnet. Andere Maßnahmen bleiben.",
    delete:
      "Die dadurch noch gesperrten Konten werden mit allen Inhalten gelöscht. Das lässt sich nicht rückgängig machen."
  },
  results: {
    suspend: counted("de", { one: "# Konto gesperrt", other: "# Konten gesperrt" }),
    approve: counted("de", { one: "# Konto freigegeben", other: "# Konten freigegeben" }),
    vouch: counted("de", { one: "Für # Konto gebürgt", other: "Für # Konten gebürgt" }),
    reject: counted("de", { one: "# Konto abgelehnt", other: "# Konten abgelehnt" }),
    undo: counted("de", { one: "# Sperre aufgehoben", other: "# Sperren aufgehoben" }),
    delete: counted("de", { one: "# Konto gelöscht", other: "# Konten gelöscht" })
  },
  skipped: counted("de", { other: "# übersprungen" }),
  suspendedOn: (when: string) => `Gesperrt am ${when}`,
  ofAccount: "Sammelaktionen mit diesem Konto",
  open: "In Sammelaktionen öffnen",
  progress: "Fortschritt",
  show: "Konten anzeigen",
  undo: "Rückgängig machen",
  delete: "Konten löschen",
  hold: {
    surge: (when: string) => `Ungewöhnlich viele Registrierungen seit ${when}`,
    until: (when: string) => `Offene Registrierungen brauchen bis ${when} eine Freigabe.`,
    networks: (networks: string) => `Das gilt nur für ${networks}.`,
    review: "Neue Konten prüfen",
    start: counted("de", { other: "# Stunden lang Freigabe verlangen" }),
    end: "Freigabepflicht beenden",
    dismiss: "Ausblenden",
    offer: "Alle können sich registrieren, und nichts bremst eine Spamwelle."
  }
}
