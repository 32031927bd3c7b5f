/** Texts of the page about disk space. */
export const storage = {
  title: "Almacenamiento",
  hint: "Espacio libre, quién lo usa y una cuota para los miembros",
  space: "Espacio",
  free: (free: string, total: string): string => `${free} libres de ${total}`,
  reserve: (reserve: string): string =>
    `Las subidas se detienen cuando quedan ${reserve}, para que se pueda seguir publicando y eliminando.`,
  used: (media: string, database: string): string => `Las subidas ocupan ${media} y la base de datos, ${database}.`,
  unmeasured: (count: string): string => `Subidas que aún se están midiendo: ${count}`,
  partial: "Una parte del servidor no respondió, así que faltan sus cuentas.",
  quota: "Cuota",
  quotaHint: "Se aplica a las subidas nuevas. No se elimina nada.",
  megabytes: "Espacio por cuenta, en MB",
  megabytesHint: "0 significa sin límite.",
  largest: "Cuentas más grandes",
  largestHint:
    "Eliminar una cuenta libera su espacio en menos de una hora, y eliminar una publicación, en un día aproximadamente.",
  account: "Cuenta",
  size: "Tamaño",
  uploads: (count: string): string => `subidas: ${count}`
}
