// Package cardfile keeps a city's cards in a folder, one in each file. The node's tray and each
// officer's folder have one such folder. register/card/FORMAT.md has the format.
//
// A card is replaced atomically, and nothing of the former one is kept, because it may hold words
// that were erased. The package does not decide which of two cards counts.
package cardfile
