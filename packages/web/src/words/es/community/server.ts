/** Texts about the server's name, description and readers. */
export const server = {
  title: "Servidor",
  hint: "Nombre, descripción, contacto y quién puede leerlo",
  name: "Nombre del servidor",
  description: "Descripción",
  descriptionHint: "Una o dos frases. Las ven los visitantes y las aplicaciones.",
  contact: "Correo de contacto",
  membersOnly: "Solo para miembros",
  membersOnlyHint: "No se puede leer nada sin iniciar sesión. El registro abierto pasa entonces a «Con aprobación».",
  nowByApproval: "Guardado. Los nuevos miembros ahora necesitan aprobación. Puedes cambiarlo en «Registro».",
  contactHint: "Cualquiera puede ver esta dirección de correo.",
  fixed: (variable: string) =>
    `Lo fija la variable de entorno ${variable}. Para cambiarlo aquí, quita la variable y reinicia el servidor.`
}
