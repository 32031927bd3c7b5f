/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/de"

export const sanctions = {
  ...shared,
  hint: "Verwarnungen, Sanktionen und Einsprüche",
  textNotKept:
    "Der Text wird nur bei öffentlichen und nicht gelisteten Beiträgen aufbewahrt, und nur für begrenzte Zeit. Wurde der Beitrag gemeldet, sieh in der Meldung nach.",
  loggedReason: "Grund im Protokoll",
  byBatch: "Durch eine Sammelaktion verhängt",
  report: "Meldung",
  sanctions: "Sanktionen",
  sanction: "Verwarnen oder einschränken",
  sanctionOf: (name: string) => `${name} verwarnen oder einschränken`,
  moderate: "Moderieren",
  open: "In der Moderation öffnen",
  action: "Maßnahme",
  duration: "Dauer",
  message: "Nachricht an die Person",
  imposed: (name: string) => `Erledigt. ${name} wird benachrichtigt.`,
  impose: {
    none: "Verwarnen",
    sensitive: "Medien als heikel markieren",
    silence: "Einschränken",
    disable: "Einfrieren",
    suspend: "Sperren"
  },
  lift: {
    unsensitive: "Markierung der Medien beenden",
    unsilence: "Einschränkung aufheben",
    enable: "Einfrieren beenden",
    unsuspend: "Entsperren"
  },
  deleteAccount: "Konto löschen",
  deleteAccountHint: "Das Konto und alle seine Beiträge werden gelöscht. Das lässt sich nicht rückgängig machen.",
  resolveAll: "Alle offenen Meldungen zu diesem Konto erledigen",
  appealsTab: "Einsprüche",
  noAppeals: "Keine offenen Einsprüche",
  approve: "Einspruch annehmen",
  postStaysDeleted: "Der Beitrag bleibt gelöscht.",
  approveHint: "Die Sanktion wird aufgehoben.",
  reject: "Einspruch ablehnen",
  staff: "Rollen",
  addressStaysBlocked: "Mit deiner E-Mail-Adresse kann man sich hier nicht wieder registrieren.",
  staffHint: "Wer moderiert und verwaltet",
  username: "Benutzername",
  role: "Rolle",
  member: "Mitglied",
  rename: "Umbenennen",
  newUsername: "Neuer Benutzername",
  renameHint: "Der alte Name bleibt reserviert und gilt weiter für die Anmeldung. Die Person wird benachrichtigt.",
  redirectOldNames: "Alte Namen führen zu diesem Konto",
  setRole: "Rolle festlegen",
  rights: {
    moderator: "Bearbeitet Meldungen und Einsprüche, löscht Beiträge und sanktioniert Mitglieder.",
    admin: "Ernennt und sanktioniert außerdem die Moderation, schreibt Regeln und löscht gesperrte Konten.",
    owner:
      "Ändert außerdem die Einstellungen des Servers und vergibt jede Rolle. Diese Rolle lässt sich anderen nicht wieder entziehen."
  }
}
