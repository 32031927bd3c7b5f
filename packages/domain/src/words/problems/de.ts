import type { ProblemTexts } from "./en.ts"

const freeSpace =
  "Gib Speicherplatz frei oder vergrößere den Datenträger. Unter „Speicher“ in der Verwaltung siehst du, wer ihn belegt, und kannst ein Kontingent festlegen."

const makeBackups =
  "Setze BACKUP_TO für eine nächtliche Sicherung außerhalb des Datenordners oder führe „rookery backup“ aus. Wenn ein anderes Programm deine Sicherungen erstellt, setze BACKUP_WARN_DAYS=0."

const endTransaction =
  "Beende die Transaktion in ihrem Programm, oder führe in PostgreSQL „SELECT pg_terminate_backend(PID)“ aus. Das verwirft ihre Änderungen."

export const problems: ProblemTexts = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `Der Datenträger von ${folder} ist fast voll. Frei: ${freeBytes}. Uploads und Backups stoppen bei ${reserveBytes}.`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `Der Datenträger von ${folder} ist voll, deshalb werden Uploads und Backups dorthin abgelehnt. Frei: ${freeBytes}. Reserve: ${reserveBytes}.`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "Die Datenbank kann nicht schreiben, weil ihr Datenträger voll ist.",
      advice:
        "Gib auf dem Rechner von PostgreSQL Speicherplatz frei oder vergrößere den Datenträger. Lösche nie Dateien der Datenbank."
    },
    "backup-failed": {
      text: ({ reason }) => `Die nächtliche Sicherung ist fehlgeschlagen: ${reason}`,
      advice: "Behebe die Ursache. Der Server versucht es von selbst erneut; „rookery backups now“ versucht es sofort."
    },
    "backup-old": {
      text: ({ writtenAt }) => `Die letzte vollständige Sicherung trägt das Datum ${writtenAt}.`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "Dieser Server hat noch keine Sicherung erstellt.",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }) => `Aktuelle Sicherungen liegen nur in ${folder} und gingen mit diesem Rechner verloren.`,
      advice:
        "Setze BACKUP_TO auf einen Bucket oder einen anderen Datenträger. Oder führe regelmäßig „rookery backup“ aus und bewahre die Datei auf einem anderen Rechner auf."
    },
    "media-missing": {
      text: ({ folder }) =>
        `In ${folder} fehlen hochgeladene Dateien. Der Ordner ging möglicherweise beim Ersetzen eines Containers verloren.`,
      advice:
        "Lege MEDIA_FOLDER auf ein dauerhaftes Volume, das alle Prozesse teilen, oder nutze einen Bucket. Hole die Dateien dann aus dem alten Ordner oder einer Sicherung zurück."
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }) =>
        `Die Uhr des Servers ist von ${fromAt} auf ${toAt} gesprungen. Entweder geht sie falsch, oder der Server war ausgeschaltet. Alte Daten werden vorerst nicht gelöscht, längstens bis ${endAt}.`,
      advice:
        "Wenn die Zeit falsch ist, korrigiere sie und starte den Server neu. Wenn sie stimmt, bestätige das in der Verwaltung oder mit „rookery clock confirm“."
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }) =>
        `Die Uhr des Servers wurde von ${fromAt} auf ${toAt} zurückgestellt. Frühere Beiträge behalten ihr Datum, und neue erscheinen über ihnen.`,
      advice:
        "Wenn die Zeit noch falsch ist, korrigiere sie. Starte dann den Server neu und bestätige die Zeit in der Verwaltung oder mit „rookery clock confirm“."
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }) =>
        `Die Uhr von ${machine} weicht von der Uhr der Datenbank ab. Unterschied: ${differenceMillis}. In Timelines können Beiträge fehlen.`,
      advice: "Schalte auf beiden Rechnern einen Zeitdienst (NTP) ein."
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }) =>
        `Die Datenbankverbindung mit der PID ${pid} (${name}) hält eine schreibende Transaktion offen. Dauer: mindestens ${ageMillis}. Fortsetzbare Streams, Stichwortregeln und die Suche nach Bearbeitungen warten darauf.`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }) =>
        `Die Datenbankverbindung mit der PID ${pid} (${name}) hält eine Transaktion offen. Dauer: ${ageMillis}. Das kann Vacuum, neue Partitionen und Upgrades aufhalten.`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }) =>
        `Die vorbereitete Transaktion ${name} ist noch offen. Dauer: ${ageMillis}. Fortsetzbare Streams, Stichwortregeln und die Suche nach Bearbeitungen warten darauf.`,
      advice:
        "Lass ihr Programm sie abschließen, oder führe in PostgreSQL „ROLLBACK PREPARED 'NAME'“ aus. Das verwirft ihre Änderungen."
    },
    "partition-blocked": {
      text: ({ name, pid }) =>
        `Die Datenbankverbindung mit der PID ${pid} (${name}) blockiert eine neue Partition für Beiträge, die seit über einem Tag fällig ist.`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }) =>
        `Der Replikationsslot ${name} liegt weit zurück. PostgreSQL bewahrt dafür ${walBytes} WAL auf, was die Festplatte füllen kann.`,
      advice: "Prüfe das Log des Replikats oder Programms, das den Slot benutzt."
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }) =>
        `Der Replikationsslot ${name} wird nicht benutzt. Dauer: ${ageMillis}. PostgreSQL bewahrt dafür ${walBytes} WAL auf, was die Festplatte füllen kann.`,
      advice:
        "Starte das Replikat oder Programm, das den Slot benutzt. Wenn es das nicht mehr gibt, führe in PostgreSQL „SELECT pg_drop_replication_slot('NAME')“ aus."
    },
    "job-fails": {
      text: ({ job, reason }) => `Der Hintergrundjob ${job} schlägt immer wieder fehl: ${reason}`,
      advice: "Einzelheiten stehen im Log des Servers. Der Job wird automatisch wiederholt."
    },
    "job-hangs": {
      text: ({ job }) => `Der Hintergrundjob ${job} ist seit Langem nicht fertig geworden.`,
      advice: "Suche im Log des Servers nach seinem Namen. Steht dort nichts, starte den Server neu."
    },
    "cell-unavailable": {
      text: ({ name }) =>
        `Die Zelle oder das Rechenzentrum ${name} ist nicht erreichbar. Die Mitglieder dort können den Server nicht nutzen.`,
      advice: "Starte den Server dort oder repariere die Verbindung. „rookery doctor“ auf seinem Rechner sagt mehr."
    }
  },
  unknown: {
    text: ({ kind }) => `Eine neuere Version von Rookery meldet ein Problem: ${kind}`,
    advice: "Schließe das Upgrade ab, um die Einzelheiten zu sehen."
  },
  mail: {
    subject: ({ server }) => `${server} braucht deine Aufmerksamkeit`,
    body: ({ link, list, server, username }) => `Hallo ${username},

${server} hat ein Problem festgestellt.

${list}

Solange es besteht, bekommst du keine Erinnerung. Den aktuellen Stand findest du hier:

${link}`
  }
}
