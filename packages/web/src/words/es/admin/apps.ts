/** Texts about apps with accounts of their own, and their keys. */
export const apps = {
  title: "Aplicaciones y claves",
  hint: "Deja que tu aplicación cree cuentas y actúe por ellas",
  intro:
    "Una aplicación tiene sus propias cuentas. Sus claves nunca actúan por el equipo ni por quienes se registraron aquí.",
  add: "Añadir aplicación",
  name: "Nombre de la aplicación",
  nameHint: "Las publicaciones de la aplicación muestran este nombre.",
  spread: "Repartir las cuentas nuevas entre las celdas",
  spreadHint: "Solo tiene efecto si este servidor tiene varias celdas. Las cuentas existentes se quedan donde están.",
  empty: "Aún no hay aplicaciones",
  remove: "Eliminar aplicación",
  confirmRemove: "¿Eliminar esta aplicación?",
  createKey: "Crear clave",
  kind: "Tipo de clave",
  server: "Clave de servidor",
  serverHint: "El servidor de la aplicación la envía para crear cuentas y actuar por ellas.",
  signing: "Clave de firma",
  signingHint:
    "El servidor de la aplicación firma con ella tokens de corta duración para los navegadores de sus usuarios.",
  scopes: "Permisos",
  scopesHint:
    "Sepáralos con espacios, por ejemplo «read write:statuses». Añade «moderate» para que una clave de servidor pueda suspender a los usuarios de la aplicación y resolver sus denuncias.",
  days: "Días hasta que caduque (vacío para nunca)",
  limit: "Solicitudes por minuto",
  limitHint: (count: string) =>
    `Si está vacío: ${count} para una clave de servidor, y sin límite propio para una clave de firma.`,
  keyId: "ID de la clave",
  secret: "Secreto",
  shownOnce: "Copia el secreto ahora. No se volverá a mostrar.",
  copy: "Copiar secreto",
  copied: "Secreto copiado",
  done: "Listo",
  noKeys: "Aún no hay claves",
  revoke: "Revocar",
  confirmRevoke: "¿Revocar esta clave? Las solicitudes y conexiones que la usan terminan de inmediato.",
  expired: "Caducada",
  perMinute: (count: string) => `Solicitudes por minuto: ${count}`
}
