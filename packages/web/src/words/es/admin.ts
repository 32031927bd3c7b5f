/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/es"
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
  overview: "Resumen",
  overviewHint: "Lo que te espera y lo que ha pasado",
  toOverview: "Ver lo pendiente",
  find: "Buscar una página",
  notFound: "Ninguna página coincide",
  groups: {
    moderation: "Moderación",
    members: "Miembros",
    community: "Comunidad",
    server: "Ajustes y estado"
  },
  cluster: { title: "Clúster", hint: "Celdas, procesos, shards y actores, en vivo" },
  held: { title: "Publicaciones retenidas", hint: "Publicaciones que solo aparecen si las apruebas" },
  hints: {
    reports: "Lo que han señalado los miembros y las reglas de palabras clave",
    appeals: "Miembros que piden levantar una sanción",
    people: "Todas las cuentas, con sus denuncias y sanciones",
    log: "Quién hizo qué y por qué",
    status: "Peticiones, entregas y memoria, en vivo"
  },
  waiting: (count: string) => `${count} en espera`,
  nothingWaits: "Nada pendiente",
  review: "Revisar",
  seeAll: "Ver todo",
  lastMonth: "Los últimos 30 días",
  noRules: "Aún no hay normas",
  problems: {
    confirmClock: "La hora es correcta",
    title: "Problemas",
    none: "Ninguno detectado",
    since: (when: string): string => `Desde el ${when}`
  },
  lastBackup: { title: "Última copia de seguridad completa", none: "Aún no hay ninguna" },
  jobs: {
    title: "Tareas con fallos",
    hint:
      "Tareas en segundo plano del proceso que respondió. Se reintentan solas, y el registro del servidor tiene los detalles.",
    name: "Tarea",
    problem: "Problema",
    overdue: "Tarda mucho más de lo previsto",
    succeeded: "Último éxito"
  },
  columns: {
    status: "Estado",
    when: "Cuándo",
    reason: "Motivo"
  },
  panels: {
    identity: "Nombre y contacto",
    identityHint: "Cómo se presenta el servidor a visitantes y aplicaciones.",
    reading: "Lectura",
    readingHint: "Quién ve las publicaciones y en qué cronologías.",
    joining: "Nuevos miembros",
    atOnce: "Los cambios se aplican al instante.",
    invitations: "Invitaciones y correo",
    staff: "Equipo",
    ssoHint: "La gente entra con la cuenta de tu centro o empresa, mediante OpenID Connect."
  },
  editor: {
    preview: "Vista previa",
    empty: "Lo que escribas aparece aquí tal como lo verán los miembros.",
    bold: "Negrita",
    italic: "Cursiva",
    link: "Enlace",
    list: "Lista",
    useMarkdown: "Dar formato con Markdown"
  },
  announcements: {
    shown: "Visible",
    planned: "Programado",
    ended: "Finalizado"
  },
  emoji: {
    pictures: "Imágenes",
    hint: "Añade muchos a la vez. Cada uno toma el nombre de su archivo.",
    shortcodeOf: (file: string) => `Código de ${file}`,
    leaveOut: (file: string) => `Omitir ${file}`,
    taken: "Otro emoji tiene este código.",
    invalid: "Usa de 2 a 64 letras de la a a la z, dígitos y guiones bajos.",
    tooMany: (max: string) => `Añade como máximo ${max} a la vez. Los demás se omitieron.`,
    noCategory: "Sin categoría"
  },
  colour: {
    code: "Código de color",
    light: "Claro",
    dark: "Oscuro",
    names: {
      violet: "Violeta",
      blue: "Azul",
      teal: "Turquesa",
      green: "Verde",
      amber: "Ámbar",
      pink: "Rosa",
      slate: "Pizarra"
    }
  },
  invitation: {
    qrCode: "Código QR",
    scan: "Escanéalo con la cámara del móvil para unirte.",
    download: "Descargar para imprimir"
  },
  checklist: {
    readers,
    title: "Configura tu servidor",
    dismiss: "Ocultar la lista",
    isDone: "Hecho",
    show: "Mostrar la lista en Inicio",
    showHint: "Solo la ven los propietarios, hasta completar todos los pasos.",
    progress: (done: number, count: number): string => `${done} de ${count} hechos`,
    steps: {
      logo: "Añade un logo",
      rules: "Escribe las normas",
      post: "Haz tu primera publicación",
      invite: "Invita a gente",
      mail: "Configura el correo",
      address: "Consigue una dirección pública",
      backup: "Haz una copia de seguridad"
    },
    guides: {
      address:
        "Los enlaces y las invitaciones tienen ahora una dirección que solo funciona en este equipo o esta red. Apunta un dominio al servidor, pon delante un proxy con HTTPS, define estas variables de entorno y reinicia el servidor.",
      backup:
        "Ejecuta este comando en el servidor. Guarda todas las cuentas, publicaciones e imágenes en un archivo sin detenerlo. Conserva el archivo en otro equipo y repítelo con regularidad. Para tener una copia cada noche, indica en BACKUP_TO una carpeta o un bucket de S3."
    },
    manual: "El manual tiene los detalles:"
  },
  suggested: {
    title: "Nuevos miembros",
    hint: "A quién se les propone seguir primero",
    heading: "Cuentas recomendadas",
    about:
      "Estas cuentas aparecen primero, en este orden, allí donde se sugiere a quién seguir. Nadie las sigue automáticamente.",
    none: "Aún no hay cuentas",
    addMe: "Añadir mi cuenta",
    hidden: "No se muestra: esta persona no quiere que la sugieran.",
    gone: "Esta cuenta ya no está disponible",
    full: "La lista está llena. Quita una cuenta para añadir otra."
  }
}
