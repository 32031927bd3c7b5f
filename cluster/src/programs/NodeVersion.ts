/**
 * Ends the process with a message if Node is too old. Import this module first, since an old Node may not even parse
 * later imports.
 */
const OLDEST = 24

if (Number(process.versions.node.split(".")[0]) < OLDEST) {
  console.error(
    `rookery: this needs Node ${OLDEST} or later, not ${process.version}; "npm start" and "npm run rookery" use the right version`
  )
  process.exit(1)
}
