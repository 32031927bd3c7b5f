/** Texts about second factors, passkeys and single sign-on. */
export const secondFactor = {
  title: "Dos factores y llaves de acceso",
  hint: "Protege tu cuenta con algo más que una contraseña",
  tooManyLogIns: (when: string) =>
    `Ha habido demasiados inicios de sesión desde tu red. Puedes volver a intentarlo ${when}.`,
  isOn: "La verificación en dos pasos está activada. Una contraseña sola no abre tu cuenta.",
  isOff:
    "Añade una llave de acceso o una aplicación de autenticación, y una contraseña sola ya no abrirá tu cuenta. Tus otras aplicaciones y navegadores tendrán que volver a entrar.",
  required: "El equipo de este servidor necesita un segundo factor",
  addOne: "Añadir un segundo factor",
  passkeys: "Llaves de acceso",
  onlyAfterPassword: "Solo funciona después de tu contraseña",
  passkeysHint: "Entra con tu huella, tu cara, el bloqueo de pantalla o una llave de seguridad.",
  addPasskey: "Añadir una llave de acceso",
  passkeyName: "Nombre de la llave de acceso",
  noPasskeys: "Las llaves de acceso requieren un servidor con dirección https.",
  passkeysAt: (origin: string) => `Para usar llaves de acceso, abre este servidor en ${origin}.`,
  app: "Aplicación de autenticación",
  appHint: "Una aplicación de tu teléfono muestra un código nuevo cada 30 segundos.",
  addApp: "Añadir una aplicación",
  replaceApp: "Usar otra aplicación",
  scan: "Escanea esto con tu aplicación de autenticación o escribe la clave en ella.",
  qrCode: "Código QR para tu aplicación de autenticación",
  code: "Código de la aplicación",
  wrongCode: "Ese código es incorrecto. Comprueba la hora de tu teléfono.",
  turnOn: "Activar",
  codes: "Códigos de recuperación",
  codesLeft: (count: number) => `Cada uno sustituye una vez a tu segundo factor. Sin usar: ${count}.`,
  newCodes: "Obtener códigos nuevos",
  oldCodesEnd: "Tus códigos anteriores dejarán de funcionar.",
  keepCodes:
    "Guarda estos códigos de recuperación en un lugar seguro. Cada uno te deja entrar una vez si pierdes tu segundo factor. No se volverán a mostrar.",
  download: "Descargar",
  done: "Listo",
  next: "Continuar",
  cancel: "Cancelar",
  remove: "Quitar",
  added: (time: string) => `Añadida: ${time}`,
  sso: "Inicio de sesión único",
  formerProvider: "Inicio de sesión único anterior",
  formerProviderHint: "Este servidor ya no lo ofrece. Si vuelve, abrirá de nuevo tu cuenta.",
  ssoHint: (provider: string) => `Entra con tu cuenta de ${provider}.`,
  link: (provider: string) => `Vincular ${provider}`,
  confirmFirst: "Tu cuenta no tiene contraseña. Confirma primero que eres tú.",
  confirmWith: (provider: string) => `Confirmar con ${provider}`,
  confirmed: "Has confirmado que eres tú.",
  needsPassword:
    "Tu cuenta no tiene contraseña. Elige una con el enlace de contraseña olvidada de la página de entrada.",
  logIn: "Inicio de sesión",
  logInHint: "Inicio de sesión único, segundo factor del equipo",
  require: "Exigir un segundo factor al equipo",
  requireHint: "Moderadores, administradores y propietarios no podrán usar su rol hasta tenerlo. Añade antes el tuyo.",
  register: "Registra este servidor en un proveedor de OpenID Connect con esta URI de redirección:",
  providerName: "Nombre en la página de entrada",
  issuer: "URL del emisor",
  clientId: "ID de cliente",
  clientSecret: "Secreto de cliente",
  unchanged: "Sin cambios",
  admits: "Admitir a todos los que puedan entrar allí",
  admitsHint: "Tendrán cuenta aunque el registro esté cerrado o requiera aprobación. Los bloqueos siguen vigentes.",
  turnOff: "Desactivar",
  offMeaning: "Quien no tenga contraseña ni llave de acceso necesitará un enlace para elegir una contraseña.",
  requirement: {
    passwords: "Contraseñas",
    title: "Exigir el inicio de sesión único",
    hint: "Desactiva el acceso y el registro con contraseña. Antes verás quién se quedaría sin acceso.",
    linkOwn: "Vincula primero tu propia cuenta, para no quedarte sin acceso.",
    meaning:
      "Nadie podrá entrar con contraseña ni llave de acceso, y las apps no podrán entrar ni registrarse con contraseña. Las sesiones abiertas se mantienen.",
    wayBack: (command: string) => `Si el proveedor falla, ejecuta «${command}» en el servidor para volver a entrar.`,
    ends: "El inicio de sesión único dejará de exigirse, así que las contraseñas volverán a funcionar.",
    onlyWith: (provider: string) => `Este servidor exige que entres con tu cuenta de ${provider}.`,
    passkeysHint: "Se exige el inicio de sesión único, así que una llave de acceso solo sirve como segundo factor.",
    confirmFirst: "Este servidor exige el inicio de sesión único. Confirma primero que eres tú."
  },
  lockouts: {
    mustLink: (count: number) =>
      `Aún sin vincular: ${count}. Su contraseña o llave de acceso solo servirá para vincular. Quien no tenga cuenta en el proveedor se quedará sin acceso.`,
    lockedOut: (count: number) =>
      `Sin acceso: ${count}. No tienen contraseña ni llave de acceso, y necesitarán un enlace para elegir una contraseña.`,
    you:
      "Tú eres una de esas personas. Elige primero una contraseña en tus ajustes, mientras no se exija el inicio de sesión único.",
    nobody: "Nadie se quedaría sin acceso.",
    noAnswerFrom: (names: string) =>
      `Sin respuesta de ${names}. Sus cuentas no se han contado, así que podría haber más personas sin acceso.`,
    uncheckedSecret:
      "El proveedor no pudo confirmar el nuevo secreto, y uno incorrecto dejaría a todos sin acceso. Después de guardar, prueba a iniciar sesión y vuelve a exigir el inicio de sesión único.",
    otherIssuer:
      "Los vínculos con el emisor actual dejarán de funcionar, y todos tendrán que vincular su cuenta de nuevo.",
    otherClient:
      "Algunos proveedores, como Microsoft Entra ID, dan una identidad distinta para cada cliente. Los vínculos dejan entonces de funcionar, y eso no se puede contar aquí."
  },
  reset: "Restablecer segundos factores",
  resetMeaning:
    "Esto quita sus llaves de acceso, su aplicación y sus códigos, y cierra todas sus sesiones. Asegúrate de que lo ha pedido esa persona.",
  wasReset: "Se han quitado sus segundos factores",
  hadNone: "Esta cuenta no tiene segundo factor"
}
