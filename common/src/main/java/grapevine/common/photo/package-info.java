/** What front ends and replica managers must agree on to exchange photos. */
package grapevine.common.photo;
