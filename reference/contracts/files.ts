/**
 * The file operations for data that must survive a power cut. The real file system and the simulated one both implement
 * this interface, so a test can crash code that uses it at every step.
 *
 * A failed operation rejects with an error that has the system's `code`, such as `ENOENT`, `EEXIST`, `ENOSPC` or `EIO`.
 */
export interface Files {
  /**
   * Reads a whole file. Rejects before it reads anything if the file is longer than `bytesMax`, or is not a regular
   * file. A symbolic link is not a regular file.
   */
  read(path: string, bytesMax: number): Promise<Uint8Array>;
  /** The names in a folder. */
  list(folder: string): Promise<readonly string[]>;
  /**
   * Creates a file with these permission bits. Rejects with `EEXIST` if the name exists. The caller must close the
   * file.
   */
  create(path: string, mode: number): Promise<NewFile>;
  /** Opens an existing file, to overwrite it in place. The caller must close the file. */
  reopen(path: string): Promise<OldFile>;
  /** Returns the values that distinguish a file from its copies. */
  stamp(path: string): Promise<FileStamp>;
  /** Renames a file atomically. If a file has the name `to`, it is replaced. */
  rename(from: string, to: string): Promise<void>;
  /** Gives a file a second name (a hard link). Rejects with `EEXIST` if that name exists. */
  link(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** Resolves when the names in a folder are as durable as the file system can make them. */
  syncFolder(folder: string): Promise<void>;
}

/** A new file that is open for writing. */
export interface NewFile {
  /** Resolves with the number of bytes written. If the disk is full, that can be fewer than all. */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** Resolves when the written bytes are durable. If it rejects, the content of the file is unknown. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** A file that is overwritten in place. Its length does not change, so a write moves no other data on the disk. */
export interface OldFile {
  /** Resolves when all these bytes are durable. A crash before that may leave only some of them written. */
  writeDurably(bytes: Uint8Array, position: number): Promise<void>;
  close(): Promise<void>;
}

/** Distinguishes a file from its copies. Renaming the file or a folder above it changes no field. */
export interface FileStamp {
  readonly inode: string;
  /** The time of the last change to the file's content, owner or mode, in ns. On NTFS, a copy can keep it. */
  readonly changed: string;
  /** The time at which the file was created, in ns. Missing or 0 if the file system does not record it. */
  readonly created?: string;
}
