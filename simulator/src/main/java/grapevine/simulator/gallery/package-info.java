/** Generates the gallery: a web page with animated diagrams for each rule of the protocol. */
package grapevine.simulator.gallery;
