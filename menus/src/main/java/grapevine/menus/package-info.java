/**
 * Imports and exports restaurant menu files. The entry points are {@link
 * grapevine.menus.MenuFileReader} and {@link grapevine.menus.MenuExport}. The package uses no disk,
 * network, clock or threads: bytes go in and values come out.
 */
package grapevine.menus;
