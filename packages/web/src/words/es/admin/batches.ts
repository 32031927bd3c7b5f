/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted } from "../../Grammar.ts"

export const batches = {
  title: "Lotes",
  hint: "Decisiones sobre muchas cuentas a la vez",
  empty: "Aún no hay lotes",
  filters: {
    name: "Buscar por nombre",
    active: "Solo activas",
    more: "Más filtros",
    posted: "Palabra o enlace publicado",
    email_domain: "Dominio de correo",
    ip: "Dirección IP o red",
    joined_after: "Se unió después de",
    joined_before: "Se unió antes de",
    batch: "Cuentas de un lote"
  },
  newcomer: "Nueva",
  pending: "Pendiente",
  groupOwner: "Propietario del grupo",
  select: (name: string) => `Seleccionar a ${name}`,
  selectAll: "Seleccionar todas",
  selectNone: "Quitar la selección",
  spared: counted("es", { other: "Cuentas asentadas y propietarios de grupos sin seleccionar: #" }),
  selectSpared: "Incluir también",
  admittedTag: "Invitada o aprobada",
  admitted: counted("es", { other: "Cuentas invitadas o aprobadas en la selección: #" }),
  spareAdmitted: "Excluirlas",
  onlyNewest: counted("es", { other: "En un lote solo caben los # resultados más recientes." }),
  actions: {
    suspend: counted("es", { one: "Suspender # cuenta", other: "Suspender # cuentas" }),
    approve: counted("es", { one: "Aprobar # cuenta", other: "Aprobar # cuentas" }),
    vouch: counted("es", { one: "Avalar # cuenta", other: "Avalar # cuentas" }),
    reject: counted("es", { one: "Rechazar # cuenta", other: "Rechazar # cuentas" })
  },
  hints: {
    suspend:
      "Sus publicaciones se ocultan y las denuncias sobre ellas se resuelven. No reciben correo. Puedes deshacerlo.",
    approve: "No se les aplicarán los límites de las cuentas nuevas.",
    vouch:
      "Dejan de tener los límites de las cuentas nuevas y llegan las publicaciones retenidas por ellos. Los bloqueos y filtros de los miembros se mantienen. No se puede deshacer.",
    reject: "Las cuentas se eliminan y no reciben correo. No se puede deshacer.",
    undo: "Se levantan las suspensiones de este lote y se reabren sus denuncias. Las demás sanciones se mantienen.",
    delete: "Las cuentas que este lote mantiene suspendidas se eliminan con todo su contenido. No se puede deshacer."
  },
  results: {
    suspend: counted("es", { one: "# cuenta suspendida", other: "# cuentas suspendidas" }),
    approve: counted("es", { one: "# cuenta aprobada", other: "# cuentas aprobadas" }),
    vouch: counted("es", { one: "# cuenta avalada", other: "# cuentas avaladas" }),
    reject: counted("es", { one: "# cuenta rechazada", other: "# cuentas rechazadas" }),
    undo: counted("es", { one: "# suspensión levantada", other: "# suspensiones levantadas" }),
    delete: counted("es", { one: "# cuenta eliminada", other: "# cuentas eliminadas" })
  },
  skipped: counted("es", { other: "Omitidas: #" }),
  suspendedOn: (when: string) => `Suspendidas el ${when}`,
  ofAccount: "Lotes con esta cuenta",
  open: "Abrir en Lotes",
  progress: "Progreso",
  show: "Ver cuentas",
  undo: "Deshacer",
  delete: "Eliminar cuentas",
  hold: {
    surge: (when: string) => `Oleada de registros desde el ${when}`,
    until: (when: string) => `Los registros abiertos necesitan aprobación hasta el ${when}.`,
    networks: (networks: string) => `Solo se aplica a ${networks}.`,
    review: "Revisar cuentas nuevas",
    start: counted("es", { other: "Retener los registros # horas" }),
    end: "Dejar de retener",
    dismiss: "Descartar",
    offer: "Cualquiera puede registrarse y nada frena una oleada de spam."
  }
}
