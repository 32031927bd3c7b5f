/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/de"
import { apps } from "./admin/apps.ts"
import { batches } from "./admin/batches.ts"
import { files } from "./admin/files.ts"
import { storage } from "./admin/storage.ts"
import { webhooks } from "./admin/webhooks.ts"

export const admin = {
  apps,
  batches,
  files,
  storage,
  webhooks,
  overview: "Übersicht",
  overviewHint: "Was auf dich wartet und was passiert ist",
  toOverview: "Sehen, was wartet",
  find: "Seite finden",
  notFound: "Keine Seite passt",
  groups: {
    moderation: "Moderation",
    members: "Mitglieder",
    community: "Community",
    server: "Einstellungen und Status"
  },
  cluster: { title: "Cluster", hint: "Zellen, Prozesse, Shards und Aktoren, live" },
  held: { title: "Zurückgehaltene Beiträge", hint: "Beiträge, die erst nach deiner Freigabe erscheinen" },
  hints: {
    reports: "Was Mitglieder und Stichwortregeln gemeldet haben",
    appeals: "Mitglieder, die um das Aufheben einer Maßnahme bitten",
    people: "Alle Konten mit ihren Meldungen und Maßnahmen",
    log: "Wer was getan hat und warum",
    status: "Anfragen, Zustellungen und Speicher, live"
  },
  waiting: (count: string) => `${count} offen`,
  nothingWaits: "Nichts offen",
  review: "Ansehen",
  seeAll: "Alle ansehen",
  lastMonth: "Die letzten 30 Tage",
  noRules: "Noch keine Regeln",
  problems: {
    confirmClock: "Die Uhr stimmt",
    title: "Probleme",
    none: "Keine gefunden",
    since: (when: string): string => `Seit ${when}`
  },
  lastBackup: { title: "Letzte vollständige Sicherung", none: "Noch keine" },
  jobs: {
    title: "Gestörte Jobs",
    hint:
      "Hintergrundjobs des Prozesses, der geantwortet hat. Sie werden von selbst wiederholt; Einzelheiten stehen im Log des Servers.",
    name: "Job",
    problem: "Problem",
    overdue: "Er dauert viel länger als erwartet",
    succeeded: "Letzter Erfolg"
  },
  columns: {
    status: "Status",
    when: "Wann",
    reason: "Grund"
  },
  panels: {
    identity: "Name und Kontakt",
    identityHint: "So stellt sich der Server Besuchern und Apps vor.",
    reading: "Lesen",
    readingHint: "Wer Beiträge sieht, und in welchen Timelines.",
    joining: "Neue Mitglieder",
    atOnce: "Eine Änderung gilt sofort.",
    invitations: "Einladungen und E-Mail",
    staff: "Team",
    ssoHint: "Leute melden sich über OpenID Connect mit dem Konto deiner Schule oder Firma an."
  },
  editor: {
    preview: "Vorschau",
    empty: "Was du schreibst, erscheint hier so, wie Mitglieder es sehen.",
    bold: "Fett",
    italic: "Kursiv",
    link: "Link",
    list: "Liste",
    useMarkdown: "Mit Markdown formatieren"
  },
  announcements: {
    shown: "Sichtbar",
    planned: "Geplant",
    ended: "Beendet"
  },
  emoji: {
    pictures: "Bilder",
    hint: "Füge viele auf einmal hinzu. Jedes heißt wie seine Datei.",
    shortcodeOf: (file: string) => `Kürzel für ${file}`,
    leaveOut: (file: string) => `${file} weglassen`,
    taken: "Ein anderes Emoji hat dieses Kürzel.",
    invalid: "Nimm 2 bis 64 Buchstaben von a bis z, Ziffern und Unterstriche.",
    tooMany: (max: string) => `Höchstens ${max} auf einmal. Die übrigen wurden weggelassen.`,
    noCategory: "Ohne Kategorie"
  },
  colour: {
    code: "Farbcode",
    light: "Hell",
    dark: "Dunkel",
    names: {
      violet: "Violett",
      blue: "Blau",
      teal: "Petrol",
      green: "Grün",
      amber: "Bernstein",
      pink: "Pink",
      slate: "Schiefer"
    }
  },
  invitation: {
    qrCode: "QR-Code",
    scan: "Zum Beitreten mit der Handykamera scannen.",
    download: "Zum Drucken herunterladen"
  },
  checklist: {
    readers,
    title: "Richte deinen Server ein",
    dismiss: "Checkliste ausblenden",
    isDone: "Erledigt",
    show: "Checkliste auf der Startseite zeigen",
    showHint: "Nur Inhaber sehen sie, bis alle Schritte erledigt sind.",
    progress: (done: number, count: number): string => `${done} von ${count} erledigt`,
    steps: {
      logo: "Logo hinzufügen",
      rules: "Regeln schreiben",
      post: "Ersten Beitrag veröffentlichen",
      invite: "Leute einladen",
      mail: "E-Mail einrichten",
      address: "Öffentliche Adresse einrichten",
      backup: "Sicherung erstellen"
    },
    guides: {
      address:
        "Links und Einladungen haben jetzt eine Adresse, die nur auf diesem Rechner oder in diesem Netz funktioniert. Richte eine Domain auf den Server, schalte einen Proxy mit HTTPS davor, setze diese Umgebungsvariablen und starte den Server neu.",
      backup:
        "Führe diesen Befehl auf dem Server aus. Er schreibt im laufenden Betrieb alle Konten, Beiträge und Bilder in eine Datei. Bewahre sie auf einem anderen Rechner auf und wiederhole das regelmäßig. Für eine Sicherung jede Nacht setze BACKUP_TO auf einen Ordner oder einen S3-Bucket."
    },
    manual: "Einzelheiten stehen im Handbuch:"
  },
  suggested: {
    title: "Neue Mitglieder",
    hint: "Wer ihnen zuerst zum Folgen angeboten wird",
    heading: "Empfohlene Konten",
    about:
      "Diese Konten stehen in dieser Reihenfolge überall vorn, wo Mitglieder Vorschläge zum Folgen sehen. Niemand folgt ihnen automatisch.",
    none: "Noch keine Konten",
    addMe: "Mein Konto hinzufügen",
    hidden: "Wird nicht gezeigt: Diese Person möchte nicht vorgeschlagen werden.",
    gone: "Dieses Konto ist nicht mehr verfügbar",
    full: "Die Liste ist voll. Entferne ein Konto, um ein anderes hinzuzufügen."
  }
}
