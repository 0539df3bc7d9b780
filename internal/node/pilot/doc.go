// Package pilot owns the folder of a pilot, which is an alliance that one process runs:
//
//	node/         the secretariat's node, with the registry, the witness and the mirror
//	cities/ID/    an ordinary node's folder for each city
//	secretariat/  the secretariat's workspace, with its keys and the root keys
//
// Call [Lock] first, and [Found] unless the folder has a pilot. Package node runs it.
//
// No node starts without node/root.json, and a founding writes that file last. An interrupted
// founding has therefore published nothing, and is begun again with new keys (invariant I2).
package pilot
