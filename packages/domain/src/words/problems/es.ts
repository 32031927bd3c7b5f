import type { ProblemTexts } from "./en.ts"

const freeSpace =
  "Libera espacio o amplía el disco. En «Almacenamiento», dentro de la administración, puedes ver quién lo usa y fijar una cuota."

const makeBackups =
  "Define BACKUP_TO para tener cada noche una copia fuera de la carpeta de datos, o ejecuta «rookery backup». Si otra herramienta hace tus copias, define BACKUP_WARN_DAYS=0."

const endTransaction =
  "Termina la transacción en su programa, o ejecuta «SELECT pg_terminate_backend(PID)» en PostgreSQL, lo que descarta sus cambios."

export const problems: ProblemTexts = {
  kinds: {
    "disk-low": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `El disco de ${folder} está casi lleno. Espacio libre: ${freeBytes}. Las subidas y las copias de seguridad se detienen en ${reserveBytes}.`,
      advice: freeSpace
    },
    "disk-full": {
      text: ({ folder, freeBytes, reserveBytes }) =>
        `El disco de ${folder} está lleno, así que no admite subidas ni copias de seguridad. Espacio libre: ${freeBytes}. Reserva: ${reserveBytes}.`,
      advice: freeSpace
    },
    "database-full": {
      text: () => "La base de datos no puede escribir porque su disco está lleno.",
      advice:
        "Libera espacio en la máquina de PostgreSQL o amplía su disco. No borres nunca archivos de la base de datos."
    },
    "backup-failed": {
      text: ({ reason }) => `La copia de seguridad nocturna ha fallado: ${reason}`,
      advice: "Corrige la causa. El servidor lo reintenta por sí solo; «rookery backups now» lo intenta de inmediato."
    },
    "backup-old": {
      text: ({ writtenAt }) => `La última copia de seguridad completa tiene fecha de ${writtenAt}.`,
      advice: makeBackups
    },
    "backup-none": {
      text: () => "Este servidor no ha hecho ninguna copia de seguridad.",
      advice: makeBackups
    },
    "backup-only-local": {
      text: ({ folder }) => `Las únicas copias recientes están en ${folder} y se perderían con este equipo.`,
      advice:
        "Indica en BACKUP_TO un bucket u otro disco. O ejecuta «rookery backup» con regularidad y guarda el archivo en otro equipo."
    },
    "media-missing": {
      text: ({ folder }) =>
        `Faltan archivos subidos en ${folder}. Puede que la carpeta se haya perdido al sustituir un contenedor.`,
      advice:
        "Pon MEDIA_FOLDER en un volumen persistente que compartan todos los procesos, o usa un bucket. Después recupera los archivos de la carpeta anterior o de una copia de seguridad."
    },
    "clock-jumped": {
      text: ({ endAt, fromAt, toAt }) =>
        `El reloj del servidor saltó de ${fromAt} a ${toAt}. O está mal, o el servidor estuvo apagado. El borrado de datos antiguos queda en pausa, como mucho hasta ${endAt}.`,
      advice:
        "Si la hora es incorrecta, corrígela y reinicia el servidor. Si es correcta, confírmalo en la administración o con «rookery clock confirm»."
    },
    "clock-set-back": {
      text: ({ fromAt, toAt }) =>
        `El reloj del servidor se atrasó de ${fromAt} a ${toAt}. Las publicaciones anteriores conservan su fecha, y las nuevas aparecen encima.`,
      advice:
        "Si la hora sigue siendo incorrecta, corrígela. Después reinicia el servidor y confirma la hora en la administración o con «rookery clock confirm»."
    },
    "clock-differs": {
      text: ({ differenceMillis, machine }) =>
        `El reloj de ${machine} difiere en ${differenceMillis} del de la base de datos. Pueden faltar publicaciones en las cronologías.`,
      advice: "Activa un servicio de hora (NTP) en ambas máquinas."
    },
    "writer-open": {
      text: ({ ageMillis, name, pid }) =>
        `La conexión a la base de datos con PID ${pid} (${name}) tiene una transacción de escritura abierta desde hace al menos ${ageMillis}. Los flujos reanudables, las reglas de palabras clave y la búsqueda de ediciones la esperan.`,
      advice: endTransaction
    },
    "reader-open": {
      text: ({ ageMillis, name, pid }) =>
        `La conexión a la base de datos con PID ${pid} (${name}) tiene una transacción abierta desde hace ${ageMillis}. Puede retrasar el vacuum, las particiones nuevas y las actualizaciones.`,
      advice: endTransaction
    },
    "transaction-prepared": {
      text: ({ ageMillis, name }) =>
        `La transacción preparada ${name} está abierta desde hace ${ageMillis}. Los flujos reanudables, las reglas de palabras clave y la búsqueda de ediciones la esperan.`,
      advice:
        "Deja que su programa la termine, o ejecuta «ROLLBACK PREPARED 'NAME'» en PostgreSQL, lo que descarta sus cambios."
    },
    "partition-blocked": {
      text: ({ name, pid }) =>
        `La conexión a la base de datos con PID ${pid} (${name}) bloquea una nueva partición de publicaciones, pendiente desde hace más de un día.`,
      advice: endTransaction
    },
    "slot-lags": {
      text: ({ name, walBytes }) =>
        `El slot de replicación ${name} lleva mucho retraso. PostgreSQL conserva ${walBytes} de WAL para él, lo que puede llenar el disco.`,
      advice: "Revisa el registro de la réplica o del programa que usa el slot."
    },
    "slot-unused": {
      text: ({ ageMillis, name, walBytes }) =>
        `El slot de replicación ${name} no se usa desde hace ${ageMillis}. PostgreSQL conserva ${walBytes} de WAL para él, lo que puede llenar el disco.`,
      advice:
        "Inicia la réplica o el programa que usa el slot. Si ya no existe, ejecuta «SELECT pg_drop_replication_slot('NAME')» en PostgreSQL."
    },
    "job-fails": {
      text: ({ job, reason }) => `La tarea en segundo plano ${job} falla una y otra vez: ${reason}`,
      advice: "El registro del servidor tiene los detalles. La tarea se reintenta sola."
    },
    "job-hangs": {
      text: ({ job }) => `La tarea en segundo plano ${job} lleva mucho tiempo sin terminar.`,
      advice: "Busca su nombre en el registro del servidor. Si no aparece, reinicia el servidor."
    },
    "cell-unavailable": {
      text: ({ name }) =>
        `La celda o el centro de datos ${name} no está disponible. Sus miembros no pueden usar el servidor.`,
      advice: "Inicia su servidor o repara la conexión. «rookery doctor» en su máquina da más detalles."
    }
  },
  unknown: {
    text: ({ kind }) => `Una versión más reciente de Rookery informa de un problema: ${kind}`,
    advice: "Termina la actualización para ver los detalles."
  },
  mail: {
    subject: ({ server }) => `${server} necesita tu atención`,
    body: ({ link, list, server, username }) => `Hola, ${username}:

${server} ha detectado un problema.

${list}

No recibirás recordatorios mientras dure. El estado actual está aquí:

${link}`
  }
}
